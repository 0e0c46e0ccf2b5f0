namespace ActorCluster.Storage;

/// <summary>How many connections a node needs, and how it divides few of them.</summary>
/// <param name="HasApplicationPool">Whether the application uses <c>ClusterDatabase</c>.</param>
internal readonly record struct ConnectionPlan(bool HasApplicationPool)
{
    /// <summary>
    /// The default size of a pool. Including their dedicated sessions, five nodes stay below PostgreSQL's default of
    /// 100 connections.
    /// </summary>
    public const int PoolSize = 8;

    /// <summary>A caller may need a second connection while it holds the first.</summary>
    private const int PoolSizeMin = 2;

    private const int UsualSessions = 10;

    /// <summary>One each for the heartbeat, the controllers, all writes, and all other statements.</summary>
    private const int SharedSessions = 4;

    /// <summary>Migrations and the application's setup hold their lock in a session of their own.</summary>
    private const int WhileStarting = 1;

    /// <summary>The fewest connections with which a node starts.</summary>
    public int Needed => HeldWith(PoolSizeMin) + WhileStarting;

    /// <summary>The most connections that a node usually opens.</summary>
    public int Wanted => UsualSessions + (Pools * PoolSize);

    /// <summary>The limit under which three nodes could not open all that they want.</summary>
    public int AmpleLimit => 3 * Wanted;

    private int Pools => HasApplicationPool ? 2 : 1;

    /// <summary>
    /// Returns whether a node may open connections on demand. The limit matters too, because nodes that are starting or
    /// idle leave connections free that they will want later.
    /// </summary>
    public bool IsAmple(int free, int limit) => free >= 2 * Wanted && limit >= AmpleLimit;

    /// <summary>
    /// Returns the size of each pool if connections are scarce. Three nodes get the same, and leave a quarter to others.
    /// </summary>
    public int PoolSizeFor(int free, int limit) =>
        Math.Clamp((Math.Min(limit / 4, free / 2) - SharedSessions) / Pools, PoolSizeMin, PoolSize);

    /// <summary>Returns how many connections a node holds if they are scarce.</summary>
    public int HeldWith(int poolSize) => SharedSessions + (Pools * poolSize);
}

namespace ActorCluster.Gateway;

/// <summary>The position at which a client asks a room's stream to start.</summary>
/// <param name="After">
/// The last sequence number that the client has seen, <see cref="Now"/> or <see cref="OwnJoin"/>.
/// </param>
/// <param name="At">
/// The time of the item at <c>After</c>, in milliseconds since 1970; 0 if unknown. If the room's item with that
/// sequence number has a different time, the database has reverted to an earlier state.
/// </param>
internal readonly record struct StreamPosition(long After, long At = 0)
{
    /// <summary>Starts after the room's newest event.</summary>
    public const long Now = -1;

    /// <summary>Starts after the user's own join.</summary>
    public const long OwnJoin = -2;

    /// <summary>
    /// The maximum number of missed items that the client wants, counted from the newest; -1 for all.
    /// </summary>
    public long Newest { get; init; } = -1;
}

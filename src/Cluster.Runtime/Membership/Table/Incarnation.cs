using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Settings;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>The state of an incarnation. <see cref="StoredState"/> has the stored values.</summary>
internal enum IncarnationState
{
    /// <summary>It looks for the cluster.</summary>
    Starting,

    /// <summary>It bootstraps a new cluster, as its first member.</summary>
    Bootstrapping,

    /// <summary>It is a member.</summary>
    Up,

    /// <summary>It has left or was downed, and must stop. This state is final.</summary>
    Down,
}

/// <summary>
/// One run of a node, as its row in the membership table (<c>ac_life</c>) describes it. Downing an incarnation never
/// affects the node's next one.
/// </summary>
internal sealed record Incarnation
{
    /// <summary>
    /// Marks a node with <c>Cluster:Node:DisableLan</c> in <see cref="Roles"/>. It is not a role of the actor system.
    /// </summary>
    public const string NoLan = "no-lan";

    /// <summary>Marks a node in <see cref="Roles"/> whose name lasts only as long as its process.</summary>
    private const string GeneratedName = "actorcluster:generated-name";

    /// <summary>
    /// The incarnation's random id. It is also the key of the lock that the node holds while it runs, by which other
    /// nodes detect a crash.
    /// </summary>
    public required long Id { get; init; }

    public required string Name { get; init; }

    /// <summary>The address of the node's actor system, such as <c>akka.ssl.tcp://collab@127.0.0.1:8091</c>.</summary>
    public required string Address { get; init; }

    /// <summary>Distinguishes actor systems that had the same address.</summary>
    public required int Uid { get; init; }

    /// <summary>The URL at which clients reach the node; empty if it announces none.</summary>
    public string Url { get; init; } = "";

    /// <summary>A text for operators.</summary>
    public string Description { get; init; } = "";

    /// <summary>
    /// The node's Akka.Cluster roles and its <see cref="NodeState.Capabilities"/>, separated by commas.
    /// </summary>
    public string Roles { get; init; } = "";

    /// <summary>The node's <c>Cluster:Node:Zone</c>; empty for none.</summary>
    public string Zone { get; init; } = "";

    /// <inheritdoc cref="Hosting.NodeOptions.Capacity" />
    public double Capacity { get; init; } = 1;

    /// <summary>The id of the cluster that it belongs to or bootstraps; empty before that.</summary>
    public string Cluster { get; init; } = "";

    /// <summary>
    /// The database heartbeat (column <c>pulse</c>). It changes every second; its value has no meaning.
    /// </summary>
    public long Heartbeat { get; init; }

    public IncarnationState State { get; init; }

    /// <summary>
    /// The position of the incarnation's last membership change, its joining or its downing, among all such changes
    /// (column <c>place</c>). So the oldest member has the lowest value. It is 0 until the incarnation joins or is
    /// downed.
    /// </summary>
    public long Ordinal { get; init; }

    /// <summary>The deadline of a drain request; null if there is none.</summary>
    public DateTimeOffset? DrainBy { get; init; }

    /// <summary>The node's mode. It comes from the cluster's shared settings, not from the row.</summary>
    public NodeMode Mode { get; init; }

    /// <summary>
    /// The time by which the node should be free of rooms and other shared work: the deadline of its drain, or a time
    /// in the past for a front end. Null if the node takes its share of the work.
    /// </summary>
    public DateTimeOffset? FreeBy => Mode == NodeMode.FrontEnd ? DateTimeOffset.UnixEpoch : DrainBy;

    /// <summary>Why it is down (column <c>why</c>, see <see cref="DownReasons"/>); empty before that.</summary>
    public string DownReason { get; init; } = "";

    /// <summary>Whether it has left gracefully under a generated name, so that nobody expects it back.</summary>
    public bool IsRetiredReplica =>
        DownReason == MembershipAgent.LeftGracefully && CommaList.Split(Roles).Contains(GeneratedName);

    public static long NewId() => BitConverter.ToInt64(RandomNumberGenerator.GetBytes(8)) & long.MaxValue;

    /// <summary>Creates a new incarnation for this actor system.</summary>
    public static Incarnation Create(Cluster cluster, string name) =>
        new()
        {
            Id = NewId(),
            Name = name,
            Address = cluster.SelfAddress.ToString(),
            Uid = cluster.SelfUniqueAddress.Uid,
            Roles = string.Join(',', cluster.SelfRoles.Order(StringComparer.Ordinal)),
        };

    /// <summary>
    /// Adds what a node announces about itself. Capabilities are stored among the roles.
    /// </summary>
    public Incarnation With(RuntimeOptions options, IEnumerable<string> capabilities)
    {
        var hidesLanUrl =
            options.Node is { DisableLan: true, IsListed: false, Clients.Length: > 0 }
            && LanAddress.IsLocal(new Uri(options.Node.Clients).IdnHost);
        string[] lanMarker = options.Node.DisableLan ? [NoLan] : [];
        string[] nameMarker = options.Node.HasGeneratedName ? [GeneratedName] : [];
        return this with
        {
            Url = hidesLanUrl ? "" : options.Node.Clients,
            Description = OneLine.Sanitize(options.Descriptions.GetValueOrDefault(Name, ""), 200),
            Roles = string.Join(',', [.. CommaList.Split(Roles), .. lanMarker, .. nameMarker, .. capabilities]),
            Zone = options.Node.Zone,
            Capacity = options.Node.Capacity,
        };
    }

    /// <inheritdoc cref="ChatNode.ListenUrl" />
    public string ListenUrl() =>
        CommaList
            .Split(Roles)
            .FirstOrDefault(role => role.StartsWith(ChatNode.ListensAt, StringComparison.Ordinal))
            ?[ChatNode.ListensAt.Length..]
        ?? "";

    /// <summary>Whether this incarnation is the given member of Akka.Cluster.</summary>
    public bool Is(UniqueAddress member) => member.Uid == Uid && member.Address.ToString() == Address;

    /// <summary>Whether the node has a role, or announces a capability.</summary>
    public bool Has(string role)
    {
        var roles = Roles.AsSpan();
        foreach (var range in roles.Split(','))
        {
            if (role.Length > 0 && roles[range].Trim().SequenceEqual(role))
                return true;
        }

        return false;
    }
}

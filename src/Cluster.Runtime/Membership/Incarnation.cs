using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Settings;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>Where a life stands.</summary>
internal enum IncarnationState
{
    /// <summary>It looks for the cluster.</summary>
    Starting,

    /// <summary>It makes a new cluster, of which it is the first.</summary>
    Bootstrapping,

    /// <summary>It is a member.</summary>
    Up,

    /// <summary>It has ended, or must: nobody comes back from here.</summary>
    Down,
}

/// <summary>One start of a node, as its row in the store has it. A verdict on one never touches the next.</summary>
internal sealed record Incarnation
{
    /// <summary>Among its <see cref="Roles"/>, and no role of its actor system: it has <c>Cluster:Node:DisableLan</c>.</summary>
    public const string NoLan = "no-lan";

    /// <summary>Random, and the number of the lock that ends with its process.</summary>
    public required long Id { get; init; }

    public required string Name { get; init; }

    /// <summary>Address of its actor system, as <c>akka.ssl.tcp://collab@127.0.0.1:8091</c>.</summary>
    public required string Address { get; init; }

    /// <summary>Tells the actor systems of one address apart.</summary>
    public required int Uid { get; init; }

    /// <summary>Where clients reach it; empty for nowhere.</summary>
    public string Url { get; init; } = "";

    /// <summary>For people.</summary>
    public string Description { get; init; } = "";

    /// <summary>Separated by commas.</summary>
    public string Roles { get; init; } = "";

    public string Zone { get; init; } = "";

    public double Capacity { get; init; } = 1;

    /// <summary>Id of the cluster that it is in or makes; empty before.</summary>
    public string Cluster { get; init; } = "";

    /// <summary>Changes each second while it lives. Only whether it changes says something.</summary>
    public long Heartbeat { get; init; }

    public IncarnationState State { get; init; }

    /// <summary>Place in the order in which lives came in: the oldest has the lowest; 0 before.</summary>
    public long Ordinal { get; init; }

    /// <summary>An operator wants it without rooms by then; null: nobody does.</summary>
    public DateTimeOffset? DrainBy { get; init; }

    /// <summary>By the cluster's settings.</summary>
    public NodeMode Mode { get; init; }

    /// <summary>By when it should carry nothing, since it drains or is a front end; null: it takes its share.</summary>
    public DateTimeOffset? FreeBy => Mode == NodeMode.FrontEnd ? DateTimeOffset.UnixEpoch : DrainBy;

    /// <summary>Why it is out; empty before.</summary>
    public string DownReason { get; init; } = "";

    public static long NewId() => BitConverter.ToInt64(RandomNumberGenerator.GetBytes(8)) & long.MaxValue;

    /// <summary>A new one, of this actor system.</summary>
    public static Incarnation Of(Cluster cluster, string name) => new()
    {
        Id = NewId(),
        Name = name,
        Address = cluster.SelfAddress.ToString(),
        Uid = cluster.SelfUniqueAddress.Uid,
        Roles = string.Join(',', cluster.SelfRoles.Order(StringComparer.Ordinal)),
    };

    /// <summary>With what a node announces of itself. Capabilities travel among the roles, where older releases pass over them.</summary>
    public Incarnation With(RuntimeOptions options, IEnumerable<string> capabilities) => this with
    {
        Url = options.Node is { DisableLan: true, IsListed: false, Clients.Length: > 0 }
            && LanAddress.Is(new Uri(options.Node.Clients).IdnHost) ? "" : options.Node.Clients,
        Description = OneLine.Of(options.Descriptions.GetValueOrDefault(Name, ""), 200),
        Roles = string.Join(',', [.. CommaList.Split(Roles), .. options.Node.DisableLan ? [NoLan] : (string[])[], .. capabilities]),
        Zone = options.Node.Zone,
        Capacity = options.Node.Capacity,
    };

    /// <inheritdoc cref="ChatNode.ListenUrl" />
    public string ListenUrl() =>
        CommaList.Split(Roles).FirstOrDefault(role => role.StartsWith(ChatNode.ListensAt, StringComparison.Ordinal))?[ChatNode.ListensAt.Length..] ?? "";

    public bool Is(UniqueAddress member) => member.Uid == Uid && member.Address.ToString() == Address;

    public bool Has(string role) => role.Length > 0 && Roles.Split(',', StringSplitOptions.TrimEntries).Contains(role);
}

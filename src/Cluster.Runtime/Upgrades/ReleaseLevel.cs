using ActorCluster.Common;

namespace ActorCluster.Upgrades;

/// <summary>
/// The number by which a node tells the others, among the roles of its row, what its release understands. A node runs
/// beside nodes of its own release and of the one before, and no others.
/// </summary>
/// <remarks>
/// A node that does not know an event rejects the whole room. So write a new type of event only once all members have
/// the level that brought it.
/// </remarks>
internal static class ReleaseLevel
{
    /// <summary>The level of this release. Each release raises it by one.</summary>
    public const int Current = 6;

    /// <summary>The release of the level before <see cref="Current"/>.</summary>
    public const string PreviousRelease = "0.5.0";

    /// <summary>
    /// What a node of 0.5.0, which knows no levels, looks for in the other members' roles. It refuses pins, streams and
    /// much else while one of them is missing.
    /// </summary>
    public const string AwaitedByPreviousRelease =
        "actorcluster:data,actorcluster:effects,actorcluster:erased,actorcluster:feed,actorcluster:files,"
        + "actorcluster:filters,actorcluster:guests,actorcluster:history,actorcluster:inbox,actorcluster:mail,"
        + "actorcluster:meetings,actorcluster:pins,actorcluster:presence-batches,actorcluster:reads,"
        + "actorcluster:stages,actorcluster:streams,actorcluster:thumbnails,actorcluster:blocks";

    private const string Prefix = "actorcluster:level=";

    /// <summary>Each node of 0.5.0 that has rooms or entities announces this, and no older node does.</summary>
    private const string MarkOfPreviousRelease = "actorcluster:thumbnails";

    /// <summary>The entry by which this node announces its level.</summary>
    public static string Entry { get; } = $"{Prefix}{Current}";

    /// <summary>Returns whether the node with these roles is too old to run beside this one.</summary>
    public static bool IsTooOld(string roles) =>
        !CommaList
            .Split(roles)
            .Any(entry => entry == MarkOfPreviousRelease || entry.StartsWith(Prefix, StringComparison.Ordinal));

    /// <summary>Tells the operator about a node that <see cref="IsTooOld"/>.</summary>
    public static string DescribeTooOld(string node) =>
        $"Node {node} runs a release older than {PreviousRelease}, which cannot share a database with this one. "
        + $"Stop all such nodes first, or update them to {PreviousRelease}.";
}

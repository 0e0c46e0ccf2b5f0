using System.Globalization;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Util;

namespace ActorCluster.Presence;

/// <summary>Who is online in a cluster: buckets of users, as sharded actors.</summary>
/// <remarks>Buckets, not an actor a user, so that a question about many users is few messages.</remarks>
internal static class PresenceRegion
{
    /// <summary>Name of the entity type.</summary>
    public const string TypeName = "presence";

    /// <summary>Nodes must agree on it, for as long as a cluster lives.</summary>
    public const int Buckets = 256;

    /// <summary>Name of the actor that says whom a node holds.</summary>
    public const string Holder = "actorcluster-chat";

    private const int Shards = 64;
    private static readonly TimeSpan PassivateAfter = TimeSpan.FromMinutes(2); // Nodes that hold somebody say so more often.

    /// <summary>Starts this node's region, or its proxy where the node has not the role. Call it once the node is a member.</summary>
    public static Task<IActorRef> StartAsync(
        ActorSystem system,
        RegionPlan plan,
        PresenceStore store,
        TimeProvider clock,
        IShardAllocationStrategy? placement = null,
        Func<Member, bool>? mayHoldUsers = null
    ) =>
        ShardRegions.StartAsync(
            system,
            plan,
            bucket => Props.Create<PresenceBucket>(bucket, store, clock, mayHoldUsers ?? (static _ => true)),
            HashCodeMessageExtractor.Create(Shards, message => (message as IPresenceMessage)?.Bucket),
            PassivateAfter,
            StopBucket.Instance,
            placement
        );

    /// <summary>The bucket of a user.</summary>
    public static string BucketOf(string user) =>
        ((uint)MurmurHash.StringHash(user) % Buckets).ToString(CultureInfo.InvariantCulture);

    /// <summary>Whom to ask on a node.</summary>
    public static string HolderOn(Address node) => HolderOn(node.ToString());

    /// <inheritdoc cref="HolderOn(Address)" />
    public static string HolderOn(string node) => $"{node}/user/{Holder}";
}

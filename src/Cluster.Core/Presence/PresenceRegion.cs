using System.Globalization;
using ActorCluster.Entities;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Util;

namespace ActorCluster.Presence;

/// <summary>
/// The shard region of <see cref="PresenceBucket"/> actors, which together know which users are online.
/// </summary>
/// <remarks>
/// An actor serves a bucket of users rather than one user, so that a query about many users takes few messages.
/// </remarks>
internal static class PresenceRegion
{
    /// <summary>The name of the sharded entity type.</summary>
    public const string TypeName = "presence";

    /// <summary>The number of buckets. All nodes must agree on it, so it cannot change while a cluster runs.</summary>
    public const int Buckets = 256;

    private const int Shards = 64;

    /// <summary>
    /// How long a bucket's actor runs without messages before it is stopped. A bucket with connected users is never
    /// stopped, because their nodes repeat their announcements at a shorter interval.
    /// </summary>
    private static readonly TimeSpan PassivateAfter = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Starts this node's region, or its proxy if the node lacks the Akka role in <paramref name="plan"/>. Call it once
    /// the node is a cluster member. <paramref name="mayHoldUsers"/> selects the members that a bucket asks for their
    /// connected users; null selects all.
    /// </summary>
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

    /// <summary>Returns the name of a user's bucket.</summary>
    public static string BucketOf(string user) =>
        ((uint)MurmurHash.StringHash(user) % Buckets).ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the path of a node's inbox actor.</summary>
    public static string InboxPath(Address node) => InboxPath(node.ToString());

    /// <inheritdoc cref="InboxPath(Address)" />
    public static string InboxPath(string node) => $"{node}/user/{EntityHost.InboxName}";
}

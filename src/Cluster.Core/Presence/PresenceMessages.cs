using ActorCluster.Entities;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>A message that the shard region routes to a <see cref="PresenceBucket"/>.</summary>
internal interface IPresenceMessage : IWire, IDeadLetterSuppression
{
    string Bucket { get; }
}

/// <summary>A message with a node's users of one bucket. It may travel in a <see cref="PresenceBatch"/>.</summary>
internal interface IUserListMessage : IPresenceMessage
{
    IReadOnlyList<string> Users { get; }
}

/// <summary>
/// Announces all users of one bucket who are connected to a node. A higher version replaces a lower one.
/// </summary>
internal sealed record PresenceAnnouncement(
    string Bucket,
    UniqueAddress Node,
    long Version,
    IReadOnlyList<string> Users
) : IUserListMessage;

/// <summary>Requests the presence of users. <c>Number</c> correlates the reply.</summary>
internal sealed record PresenceLookup(string Bucket, long Number, IReadOnlyList<string> Users)
    : IPresenceMessage,
        Entities.IOnlyReads;

[Flags]
internal enum StatusParts
{
    None = 0,
    Show = 1,
    Text = 2,
}

/// <summary>Sets a user's status. The bucket replies once the status is on stable storage.</summary>
internal sealed record SetStatus(string Bucket, long Number, string User, Availability Show, string Text)
    : IPresenceMessage
{
    /// <summary>
    /// Whether to delete all that is stored about the user instead.
    /// </summary>
    public bool Erases { get; init; }

    /// <summary>What stays as it is stored, because another device may have changed it.</summary>
    public StatusParts Keeps { get; init; }

    /// <summary>The id by which a client's retry is recognized; the default for none.</summary>
    public CommandId Id { get; init; }
}

/// <summary>The reply to a <see cref="PresenceLookup"/> or a <see cref="SetStatus"/>.</summary>
internal sealed record PresenceReply(long Number, IReadOnlyList<PersonPresence> Presences)
    : IWire,
        IDeadLetterSuppression;

/// <summary>
/// Subscribes the sender to the presence of exactly these users. It must be repeated every 2 s, because a bucket
/// forgets a watcher after 10 s.
/// </summary>
/// <param name="Bucket">The users' bucket.</param>
/// <param name="BucketRunId">
/// The id of the bucket actor's run, as given in its last update. If it differs from the id of the current run, the
/// bucket sends all watched users again. Pass 0 to request that.
/// </param>
/// <param name="Users">The users to watch; empty to unsubscribe.</param>
internal sealed record PresenceWatch(string Bucket, long BucketRunId, IReadOnlyList<string> Users) : IUserListMessage;

/// <summary>The current presence of some watched users. The bucket's run id changes when the bucket restarts.</summary>
internal sealed record PresenceUpdate(string Bucket, long BucketRunId, IReadOnlyList<PersonPresence> Presences)
    : IWire,
        IDeadLetterSuppression;

/// <summary>
/// Reports that a user's room list has changed. It goes to each node, and not to the bucket.
/// </summary>
internal sealed record RoomsChangedNotice(string Bucket, string User) : IPresenceMessage;

/// <summary>Asks a node for its <see cref="PresenceAnnouncement"/>. A bucket sends it when it starts.</summary>
internal sealed record AnnouncementRequest(string Bucket) : IWire, IDeadLetterSuppression;

/// <summary>Stops a bucket's actor.</summary>
internal sealed class StopBucket : INoSerializationVerificationNeeded, IDeadLetterSuppression
{
    public static readonly StopBucket Instance = new();
}

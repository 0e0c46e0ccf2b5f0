using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>Goes to a bucket of users.</summary>
internal interface IPresenceMessage : IWire, IDeadLetterSuppression
{
    string Bucket { get; }
}

/// <summary>All users of one bucket whom a node holds connected.</summary>
internal sealed record PresenceAnnouncement(
    string Bucket,
    UniqueAddress Node,
    long Version,
    IReadOnlyList<string> Users
) : IPresenceMessage;

/// <summary>Asks for what is known of these users.</summary>
internal sealed record PresenceQuestion(string Bucket, long Number, IReadOnlyList<string> Users) : IPresenceMessage;

/// <summary>A user says something of himself. Answered once it is on stable storage.</summary>
internal sealed record PresenceWord(string Bucket, long Number, string User, Availability Show, string Text)
    : IPresenceMessage
{
    /// <summary>All that is kept of the user goes. A released node only sets the status.</summary>
    public bool Erases { get; init; }
}

/// <summary>The answer to either.</summary>
internal sealed record PresenceAnswer(long Number, IReadOnlyList<PersonPresence> People)
    : IWire,
        IDeadLetterSuppression;

/// <summary>The sender wants to be told of these users from now on, and of no others. To be repeated every 2 s: a bucket forgets who has not for 10 s.</summary>
/// <param name="Bucket">Of the users.</param>
/// <param name="Life">Of the bucket that the sender heard last; another one tells it everything.</param>
/// <param name="Users">None: it wants to be told no more.</param>
internal sealed record PresenceWatch(string Bucket, long Life, IReadOnlyList<string> Users) : IPresenceMessage;

/// <summary>What has changed of those who are watched.</summary>
internal sealed record PresenceNews(string Bucket, long Life, IReadOnlyList<PersonPresence> People)
    : IWire,
        IDeadLetterSuppression;

/// <summary>The list of this user's rooms has changed; goes on to the nodes that hold him connected.</summary>
internal sealed record PresenceNotice(string Bucket, string User) : IPresenceMessage;

/// <summary>A bucket that begins anew asks a node whom it holds.</summary>
internal sealed record PresenceRequest(string Bucket) : IWire, IDeadLetterSuppression;

/// <summary>Ends a bucket.</summary>
internal sealed class StopBucket : INoSerializationVerificationNeeded, IDeadLetterSuppression
{
    public static readonly StopBucket Instance = new();
}

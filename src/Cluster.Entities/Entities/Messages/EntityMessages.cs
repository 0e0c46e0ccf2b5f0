using ActorCluster.Common;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>
/// A message to an entity, which the shard region finds by its key. Senders retry, so a lost message is not logged as a
/// dead letter.
/// </summary>
internal interface IEntityMessage : IWire, IDeadLetterSuppression
{
    string Key { get; }
}

/// <summary>A command or a query, which gets a <see cref="CallReply"/>.</summary>
/// <param name="Key">The entity's key.</param>
/// <param name="Number">Identifies the request on the caller's node. The reply has the same number.</param>
internal abstract record EntityRequest(string Key, long Number) : IEntityMessage
{
    /// <summary>Returns the requests that a message contains.</summary>
    public static IReadOnlyList<EntityRequest> In(object message) =>
        message switch
        {
            EntityRequest request => [request],
            EntityCallBundle bundle => bundle.Calls,
            _ => [],
        };
}

/// <summary>A command, which takes effect at most once however often it is sent.</summary>
/// <param name="Key">The entity's key.</param>
/// <param name="Number">Identifies the request on the caller's node.</param>
/// <param name="Id">The idempotency key.</param>
/// <param name="After">
/// The number of the client's command that the entity must handle first; 0 for the client's first command, or
/// <see cref="Unordered"/>.
/// </param>
internal abstract record EntityCall(string Key, long Number, CommandId Id, long After)
    : EntityRequest(Key, Number),
        ISized
{
    /// <summary>The value of <see cref="After"/> for a command that needs no ordering.</summary>
    public const long Unordered = -1;

    /// <summary>The id of the caller's span; empty if the call is not traced.</summary>
    public string Trace { get; init; } = "";

    /// <summary>The call's name in traces and metrics, such as <c>room/Say</c>.</summary>
    public abstract string Method { get; }

    public abstract int Size { get; }

    /// <summary>The effect that this call hands over; null for an ordinary call.</summary>
    public virtual EffectClaim? Claim => null;

    /// <summary>Records the call's result in the metrics for its kind of entity.</summary>
    public virtual void RecordInMetrics(object result, Meters meters) { }
}

/// <summary>
/// Several calls to one entity, in order. A node that does not know this message drops it, and each call is then
/// retried alone.
/// </summary>
internal sealed record EntityCallBundle(IReadOnlyList<EntityCall> Calls) : IEntityMessage, ISized
{
    /// <summary>The maximum number of calls in one bundle.</summary>
    public const int CallsMax = 64;

    public string Key => Calls[0].Key;

    public int Size => Calls.Sum(call => call.Size);
}

/// <summary>
/// Subscribes the sender's node to the events that are committed from now on or, with <c>Stop</c>, unsubscribes it.
/// </summary>
internal sealed record EntitySubscribe(string Key, bool Stop = false) : IEntityMessage
{
    /// <inheritdoc cref="IEntityListener.UsersRemovedOnDisconnect" />
    public IReadOnlyCollection<string> UsersRemovedOnDisconnect { get; init; } = [];

    /// <inheritdoc cref="IEntityListener.UsersKeptPresent" />
    public IReadOnlyCollection<string> UsersKeptPresent { get; init; } = [];
}

/// <summary>The reply to an <see cref="EntitySubscribe"/>.</summary>
/// <param name="Key">The entity's key.</param>
/// <param name="Head">The sequence number of the entity's newest committed event.</param>
/// <param name="Count">
/// A count as of that event, such as the number of a room's members; 0 if the entity has none.
/// </param>
internal sealed record EntitySubscribed(string Key, long Head, int Count) : IWire, IDeadLetterSuppression;

/// <summary>An entity's replies to one node.</summary>
internal sealed record CallReplies(IReadOnlyList<CallReply> Items) : IWire, ISized, IDeadLetterSuppression
{
    public int Size => Items.Sum(reply => reply.Size);
}

/// <summary>The reply to the request with this number: a result or a failure.</summary>
internal readonly record struct CallReply(long Number, object? Result, EntityFailure? Failure = null)
{
    public int Size => Result is ISized sized ? sized.Size : FrameBudget.OfText(Failure?.Text.Length ?? 0);

    public static CallReply Failed(long number, EntityFailure failure) => new(number, null, failure);
}

/// <summary>The reason why an entity has no result for a request.</summary>
internal sealed record EntityFailure(CallFailure Kind, string Text)
{
    /// <summary>Creates the failure for an error of the database.</summary>
    public static EntityFailure OfStore(Exception cause)
    {
        var failure = CallFailedException.OfStore(cause);
        return new EntityFailure(failure.Kind, failure.Message);
    }
}

/// <summary>A committed event, shared by all subscribers on a node.</summary>
/// <param name="Seq">Its sequence number, without gaps from 1.</param>
/// <param name="AtUnixMs">When the entity decided it.</param>
internal abstract record EntityItem(long Seq, long AtUnixMs) : ISized
{
    public abstract int Size { get; }
}

/// <summary>Committed events of an entity: at least one, and without a gap.</summary>
internal sealed record EntityEvents(string Key, IReadOnlyList<EntityItem> Items) : IWire, ISized, IDeadLetterSuppression
{
    /// <summary>The wire form, cached by the batch to the first node and reused for the other nodes.</summary>
    public object? Encoded { get; set; }

    public int Size => FrameBudget.OfText(Key.Length) + Items.Sum(item => item.Size);
}

/// <summary>
/// A notification that an entity forwards to its subscribers without storing it, such as typing. It may get lost.
/// </summary>
internal interface IEntitySignal : IEntityMessage
{
    /// <summary>Whether the signal may be delayed until the next batch to its node.</summary>
    bool MayBeLate => true;
}

/// <summary>
/// Notifies an entity's actor that its snapshot as of event <c>Seq</c> is committed. <c>Seq</c> is 0 if the save failed
/// or its outcome is unknown.
/// </summary>
internal sealed record SnapshotSaved(long Seq) : INoSerializationVerificationNeeded, IDeadLetterSuppression;

/// <summary>
/// Stops an entity once its events are written. A <see cref="PoisonPill"/> would overtake the stashed messages.
/// </summary>
internal sealed class StopEntity : INoSerializationVerificationNeeded, IDeadLetterSuppression
{
    public static readonly StopEntity Instance = new();
}

/// <summary>A request to a sharded actor other than an entity, which changes nothing.</summary>
internal interface IOnlyReads;

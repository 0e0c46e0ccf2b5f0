using ActorCluster.Common;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>Goes to an entity, which the shard region finds by its key. Senders retry, so a lost one is no dead letter.</summary>
internal interface IEntityMessage : IWire, IDeadLetterSuppression
{
    string Key { get; }
}

/// <summary>A command or a query, which gets an <see cref="EntityAnswer"/>.</summary>
/// <param name="Key">The entity's.</param>
/// <param name="Number">Unique on the caller's node. The answer repeats it.</param>
internal abstract record EntityRequest(string Key, long Number) : IEntityMessage
{
    /// <summary>The requests that a message carries.</summary>
    public static IReadOnlyList<EntityRequest> In(object message) =>
        message switch
        {
            EntityRequest request => [request],
            EntityCallBundle bundle => bundle.Calls,
            _ => [],
        };
}

/// <summary>A command, which takes effect once however often it is sent.</summary>
/// <param name="Key">The entity's.</param>
/// <param name="Number">Unique on the caller's node.</param>
/// <param name="Id">The idempotency key.</param>
/// <param name="After">The client's command that the entity must have handled before; 0 for the first, or <see cref="Unordered"/>.</param>
internal abstract record EntityCall(string Key, long Number, CommandId Id, long After)
    : EntityRequest(Key, Number),
        ISized
{
    /// <summary>The command follows no other one.</summary>
    public const long Unordered = -1;

    /// <summary>The id of the caller's span; empty if it is not traced.</summary>
    public string Trace { get; init; } = "";

    /// <summary>Its name in traces and metrics, such as <c>room/say</c>.</summary>
    public abstract string Method { get; }

    public abstract int Size { get; }

    /// <summary>Counts its result in the metrics of its kind.</summary>
    public virtual void Count(object result, Meters meters) { }
}

/// <summary>Calls to one entity, in their order. A node that does not know it drops it, and each is then retried alone.</summary>
internal sealed record EntityCallBundle(IReadOnlyList<EntityCall> Calls) : IEntityMessage, ISized
{
    public const int CallsMax = 64;

    public string Key => Calls[0].Key;

    public int Size => Calls.Sum(call => call.Size);
}

/// <summary>The sender's node wants the events that commit from now on, or no more of them.</summary>
internal sealed record EntitySubscribe(string Key, bool Stop = false) : IEntityMessage
{
    /// <inheritdoc cref="IEntityListener.Attending" />
    public IReadOnlyCollection<string> Attending { get; init; } = [];

    /// <inheritdoc cref="IEntityListener.Watching" />
    public IReadOnlyCollection<string> Watching { get; init; } = [];
}

/// <summary>The answer to a subscription.</summary>
/// <param name="Key">The entity's.</param>
/// <param name="Head">Its newest committed event.</param>
/// <param name="Count">What its kind counts as of that event; 0 if it counts nothing.</param>
internal sealed record EntitySubscribed(string Key, long Head, int Count) : IWire, IDeadLetterSuppression;

/// <summary>An entity's answers to one node.</summary>
internal sealed record EntityAnswers(IReadOnlyList<EntityAnswer> Items) : IWire, ISized, IDeadLetterSuppression
{
    public int Size => Items.Sum(answer => answer.Size);
}

/// <summary>The result of a request, or why there is none.</summary>
internal readonly record struct EntityAnswer(long Number, object? Result, EntityFailure? Failure = null)
{
    public int Size => Result is ISized sized ? sized.Size : FrameBudget.OfText(Failure?.Text.Length ?? 0);

    public static EntityAnswer Failed(long number, EntityFailure failure) => new(number, null, failure);
}

/// <summary>Why an entity has no result for a request.</summary>
internal sealed record EntityFailure(HostFailure Kind, string Text)
{
    public static EntityFailure OfStore(Exception cause)
    {
        var failure = HostException.OfStore(cause);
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
    /// <summary>Kept from the batch to the first node, for the others.</summary>
    public object? Encoded { get; set; }

    public int Size => FrameBudget.OfText(Key.Length) + Items.Sum(item => item.Size);
}

/// <summary>Something that an entity passes on to its subscribers and does not store. It may get lost.</summary>
internal interface IEntitySignal : IEntityMessage
{
    /// <summary>It may wait for the next batch to its node.</summary>
    bool MayBeLate => true;
}

/// <summary>Tells an entity's actor that its snapshot of this event is committed; 0 if that is not known.</summary>
internal sealed record SnapshotSaved(long Seq) : INoSerializationVerificationNeeded, IDeadLetterSuppression;

/// <summary>Stops an entity once its events are written. A poison pill would overtake the messages that wait.</summary>
internal sealed class StopEntity : INoSerializationVerificationNeeded, IDeadLetterSuppression
{
    public static readonly StopEntity Instance = new();
}

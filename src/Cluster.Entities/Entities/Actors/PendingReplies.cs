using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>A reply that is sent once event <paramref name="Seq"/> is committed.</summary>
internal readonly record struct PendingReply(long Seq, IActorRef Caller, CallReply Content)
{
    /// <summary>Whether the commit also writes text columns, which the database may reject.</summary>
    public bool WritesText { get; init; }

    /// <summary>The call, if the reply reports that it arrived before its predecessor; otherwise null.</summary>
    public EntityCall? OutOfOrderCall { get; init; }
}

/// <summary>
/// An entity's replies that wait for a commit, or for the journal to confirm that its memory is current.
/// </summary>
/// <remarks>It belongs to the entity's actor, and may be used only while that actor handles a message.</remarks>
internal sealed class PendingReplies(EntityOutbox outbox)
{
    private readonly Queue<PendingReply> _uncommitted = new(1);
    private List<PendingReply>? _unconfirmed;
    private List<PendingReply>? _confirming;
    private long _committed;

    public int Count => _uncommitted.Count + (_unconfirmed?.Count ?? 0) + (_confirming?.Count ?? 0);

    public void AfterCommit(in PendingReply reply)
    {
        if (reply.Seq <= _committed)
            outbox.Reply(reply.Caller, reply.Content);
        else
            _uncommitted.Enqueue(reply);
    }

    public void AfterConfirmation(in PendingReply reply) => (_unconfirmed ??= []).Add(reply);

    public void SendUpTo(long seq)
    {
        _committed = seq;
        while (_uncommitted.TryPeek(out var reply) && reply.Seq <= seq)
        {
            _uncommitted.Dequeue();
            outbox.Reply(reply.Caller, reply.Content);
        }
    }

    /// <summary>
    /// Begins a confirmation if replies are waiting for one and none is in progress. Returns true if it has begun; the
    /// caller must then read the journal. That read confirms only the replies that were added before this call.
    /// </summary>
    public bool TryBeginConfirmation()
    {
        if (_confirming is not null || _unconfirmed is null)
            return false;
        _confirming = _unconfirmed;
        _unconfirmed = null;
        return true;
    }

    /// <summary>Removes and returns the replies for which the journal was read.</summary>
    public IReadOnlyList<PendingReply> EndConfirmation()
    {
        var replies = _confirming ?? [];
        _confirming = null;
        return replies;
    }

    public void RejectUnconfirmed(EntityFailure reason)
    {
        foreach (var reply in EndConfirmation().Concat(_unconfirmed ?? []))
            Reject(reply, reason);
        _unconfirmed = null;
    }

    /// <summary>Sends a failure in place of every pending reply.</summary>
    /// <param name="reason">The failure to send.</param>
    /// <param name="textFailure">
    /// If the database has rejected a text: the failure for the requests that write text columns. Otherwise null.
    /// </param>
    public void RejectAll(EntityFailure reason, EntityFailure? textFailure = null)
    {
        while (_uncommitted.TryDequeue(out var reply))
            Reject(reply, reply.WritesText ? textFailure ?? reason : reason);
        RejectUnconfirmed(reason);
    }

    public void Reject(in PendingReply reply, EntityFailure reason) =>
        outbox.Reply(reply.Caller, CallReply.Failed(reply.Content.Number, reason));
}

using System.Collections.Immutable;

namespace ActorCluster.ChatRooms;

/// <summary>A node's copy of a message that is being streamed.</summary>
/// <param name="Draft">The text so far.</param>
/// <param name="Head">See <see cref="DraftChanged.Head"/>.</param>
internal sealed record FanoutDraft(Draft Draft, long Head);

/// <summary>
/// A node's copies of the messages that are being streamed in a room. Any thread may read <see cref="All"/>; changes
/// need the fanout's lock.
/// </summary>
internal sealed class FanoutDrafts
{
    private volatile ImmutableDictionary<long, FanoutDraft> _all = ImmutableDictionary<long, FanoutDraft>.Empty;
    private HashSet<long>? _requested;

    /// <summary>
    /// The sequence number of the last event that ended a streamed message, or at which the subscription began.
    /// </summary>
    private long _lastEnd;

    /// <summary>The drafts, by the sequence numbers of their messages.</summary>
    public ImmutableDictionary<long, FanoutDraft> All => _all;

    /// <summary>
    /// Applies a change if this node has the text that it builds on. Otherwise returns false, and the caller must ask
    /// the room for the whole text. To limit those requests, it returns false only once for each message until
    /// <see cref="ResetRequests"/> is called.
    /// </summary>
    public bool TryApply(DraftChanged change)
    {
        var known = _all.GetValueOrDefault(change.MessageSeq)?.Draft ?? Draft.Empty;
        if (change.Piece.Version <= known.Version)
            return true;

        // A signal from the room's previous actor may arrive after the end of its message.
        var isLate = change.Head < _lastEnd && !_all.ContainsKey(change.MessageSeq);
        var needsBeginning = known.Version == 0 && change.Piece.Keep != 0;
        if (change.IsReminder || isLate || needsBeginning || known.With(change.Piece) is not { } draft)
            return !(_requested ??= []).Add(change.MessageSeq);
        _all = _all.SetItem(change.MessageSeq, new FanoutDraft(draft, change.Head));
        return true;
    }

    /// <summary>
    /// Clears the drafts when the subscription begins at event <paramref name="head"/>. The fanout gets only later
    /// events, so it cannot know whether a message whose draft arrived before has already ended.
    /// </summary>
    public void BeginAfter(long head)
    {
        _all = _all.Clear();
        _requested = null;
        _lastEnd = head;
    }

    public void ResetRequests() => _requested = null;

    /// <summary>Removes a draft if the event ends its message.</summary>
    public void RemoveIfEnded(RoomItem item)
    {
        if (item.Event is RoomDeletedEvent)
            BeginAfter(item.Seq);
        if (item.Event is not ChangedEvent { EndsStream: true } end)
            return;
        _all = _all.Remove(end.MessageSeq);
        _lastEnd = item.Seq;
    }
}

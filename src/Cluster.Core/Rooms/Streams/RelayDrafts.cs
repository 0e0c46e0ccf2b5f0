using System.Collections.Immutable;

namespace ActorCluster.Rooms;

/// <summary>An open message as a node knows it.</summary>
/// <param name="Draft">Its text so far.</param>
/// <param name="Head">As in <see cref="DraftChanged"/>.</param>
internal sealed record RelayedDraft(Draft Draft, long Head);

/// <summary>A room's open messages on one node. Any thread may read <see cref="All"/>; changes need the relay's lock.</summary>
internal sealed class RelayDrafts
{
    private volatile ImmutableDictionary<long, RelayedDraft> _all = ImmutableDictionary<long, RelayedDraft>.Empty;
    private HashSet<long>? _wanted;
    private long _lastEnd;

    /// <summary>By the sequence numbers of their messages.</summary>
    public ImmutableDictionary<long, RelayedDraft> All => _all;

    /// <summary>False if the whole text is to be asked for. It says so once for each message until <see cref="MayAskAgain"/>.</summary>
    public bool TryTake(DraftChanged change)
    {
        var known = _all.GetValueOrDefault(change.Of)?.Draft ?? Draft.Empty;
        if (change.Piece.Version <= known.Version)
            return true;

        // A former owner's signal may come after the end of its message.
        var isLate = change.Head < _lastEnd && !_all.ContainsKey(change.Of);
        var needsBeginning = known.Version == 0 && change.Piece.Keep != 0;
        if (change.IsReminder || isLate || needsBeginning || known.With(change.Piece) is not { } draft)
            return !(_wanted ??= []).Add(change.Of);
        _all = _all.SetItem(change.Of, new RelayedDraft(draft, change.Head));
        return true;
    }

    /// <summary>The relay gets the events after this one, so it cannot know whether what it has heard so far has ended.</summary>
    public void BeginAfter(long head)
    {
        _all = _all.Clear();
        _wanted = null;
        _lastEnd = head;
    }

    public void MayAskAgain() => _wanted = null;

    public void Take(RoomItem item)
    {
        if (item.Event is not ChangedEvent { EndsStream: true } end)
            return;
        _all = _all.Remove(end.Of);
        _lastEnd = item.Seq;
    }
}

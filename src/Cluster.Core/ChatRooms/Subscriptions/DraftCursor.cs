namespace ActorCluster.ChatRooms;

/// <summary>An update that brings a reader's copy of a streamed message up to date.</summary>
/// <param name="MessageSeq">The message's sequence number.</param>
/// <param name="Text">The text to append, or the whole text.</param>
/// <param name="Replaces">Whether <paramref name="Text"/> is the whole text.</param>
internal readonly record struct DraftUpdate(long MessageSeq, string Text, bool Replaces);

/// <summary>
/// Tracks the text that one reader has received of each streamed message. A slow reader gets larger updates, so nothing
/// queues up for it.
/// </summary>
internal sealed class DraftCursor
{
    private readonly Dictionary<long, string> _shown = [];

    /// <summary>Returns the update that brings the reader to this text; null if the reader already has it.</summary>
    public DraftUpdate? Advance(long messageSeq, string text)
    {
        var before = _shown.GetValueOrDefault(messageSeq);
        if (text == (before ?? ""))
            return null;
        _shown[messageSeq] = text;
        return before is not null && text.StartsWith(before, StringComparison.Ordinal)
            ? new DraftUpdate(messageSeq, text[before.Length..], Replaces: false)
            : new DraftUpdate(messageSeq, text, Replaces: true);
    }

    /// <summary>
    /// Forgets the texts of messages that are no longer being streamed, if it tracks more than are open.
    /// </summary>
    public void KeepOnly(IReadOnlyDictionary<long, FanoutDraft> open)
    {
        if (_shown.Count <= open.Count)
            return;
        foreach (var messageSeq in _shown.Keys)
        {
            if (!open.ContainsKey(messageSeq))
                _shown.Remove(messageSeq);
        }
    }
}

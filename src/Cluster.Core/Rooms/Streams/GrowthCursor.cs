namespace ActorCluster.Rooms;

/// <summary>What a reader is told of an open message.</summary>
/// <param name="Of">The message's sequence number.</param>
/// <param name="Text">What is added, or the whole text.</param>
/// <param name="Replaces">It is the whole text.</param>
internal readonly record struct Growth(long Of, string Text, bool Replaces);

/// <summary>The text that one reader has of each open message. A slow reader gets larger steps, so nothing queues up for it.</summary>
internal sealed class GrowthCursor
{
    private readonly Dictionary<long, string> _shown = [];

    /// <summary>Null if the reader has this text.</summary>
    public Growth? Advance(long of, string text)
    {
        var before = _shown.GetValueOrDefault(of);
        if (text == (before ?? ""))
            return null;
        _shown[of] = text;
        return before is not null && text.StartsWith(before, StringComparison.Ordinal)
            ? new Growth(of, text[before.Length..], Replaces: false)
            : new Growth(of, text, Replaces: true);
    }

    public void KeepOnly(IReadOnlyDictionary<long, RelayedDraft> open)
    {
        if (_shown.Count <= open.Count)
            return;
        foreach (var of in _shown.Keys)
        {
            if (!open.ContainsKey(of))
                _shown.Remove(of);
        }
    }
}

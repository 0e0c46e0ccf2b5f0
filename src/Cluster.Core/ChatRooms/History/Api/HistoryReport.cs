namespace ActorCluster.History;

/// <summary>What an export or an import has done.</summary>
public sealed record HistoryReport
{
    /// <summary>Whether nothing was changed, and the counts say what an import would do.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>The rooms and conversations that were exported, created or added to.</summary>
    public long Rooms { get; init; }

    /// <summary>The messages, including replies.</summary>
    public long Messages { get; init; }

    /// <summary>The messages that are replies.</summary>
    public long Replies { get; init; }

    /// <summary>The reactions to those messages, one for each user and emoji.</summary>
    public long Reactions { get; init; }

    /// <summary>The files of those messages.</summary>
    public long Files { get; init; }

    /// <summary>The number of records that were left out, by reason; see docs/history.md.</summary>
    public IReadOnlyDictionary<string, long> Skipped { get; init; } = new Dictionary<string, long>();

    /// <summary>How often a record has lost or changed a part, by reason.</summary>
    public IReadOnlyDictionary<string, long> Changed { get; init; } = new Dictionary<string, long>();

    /// <summary>For each reason, a sentence that explains it and names its first case.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether something was left out that you should decide on. <see cref="Notes"/> says what.</summary>
    public bool NeedsAttention { get; init; }
}

/// <summary>An export or an import was rejected. The message names the cause, and the file and line.</summary>
/// <param name="message">The cause and the fix.</param>
/// <param name="inner">The exception that caused it; null for none.</param>
public sealed class HistoryException(string message, Exception? inner = null) : Exception(message, inner);

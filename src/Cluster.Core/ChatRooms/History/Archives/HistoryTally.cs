using System.Diagnostics;
using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>Counts for a <see cref="HistoryReport"/>. Not thread-safe.</summary>
internal sealed class HistoryTally(IProgress<HistoryReport>? progress = null, bool isDryRun = false)
{
    private static readonly TimeSpan s_progressEvery = TimeSpan.FromSeconds(1);

    private readonly Dictionary<(Reason Reason, bool IsSkipped), (long Count, string First)> _reasons = [];
    private readonly Stopwatch _sinceProgress = Stopwatch.StartNew();
    private long _messages;
    private long _replies;
    private long _reactions;
    private long _files;

    public long Rooms { get; set; }

    /// <summary>The notes that follow those on the reasons.</summary>
    public List<string> Details { get; } = [];

    public void Count(SaidEvent message, int files)
    {
        _messages++;
        _replies += message.Reply > 0 ? 1 : 0;
        _reactions += message.Reactions.Sum(reaction => reaction.Users.Count);
        _files += files;
    }

    /// <summary>Counts a record that is left out whole.</summary>
    public void Skip(Reason reason, ArchivePlace place) => Count((reason, true), 1, place);

    /// <summary>Counts a part of a record that is lost or changed.</summary>
    public void Change(Reason reason, ArchivePlace place) => Count((reason, false), 1, place);

    public void Add(HistoryTally other)
    {
        _messages += other._messages;
        _replies += other._replies;
        _reactions += other._reactions;
        _files += other._files;
        foreach (var (key, (count, first)) in other._reasons)
            Count(key, count, new(first));
    }

    /// <summary>Returns the sentence about a reason; null if it has not occurred.</summary>
    public string? NoteOn(Reason reason) =>
        _reasons.Keys.Where(key => key.Reason == reason).Select(NoteOf).FirstOrDefault();

    public void ReportIfDue()
    {
        if (progress is null || _sinceProgress.Elapsed < s_progressEvery)
            return;
        _sinceProgress.Restart();
        progress.Report(ToReport());
    }

    public HistoryReport ToReport() =>
        new()
        {
            IsDryRun = isDryRun,
            Rooms = Rooms,
            Messages = _messages,
            Replies = _replies,
            Reactions = _reactions,
            Files = _files,
            Skipped = CountsOf(isSkipped: true),
            Changed = CountsOf(isSkipped: false),
            Notes = [.. _reasons.Keys.OrderByDescending(key => key.IsSkipped).Select(NoteOf), .. Details],
            NeedsAttention = _reasons.Keys.Any(key => key.Reason.NeedsAttention),
        };

    private void Count((Reason, bool) key, long count, ArchivePlace place) =>
        _reasons[key] = _reasons.TryGetValue(key, out var known)
            ? (known.Count + count, known.First)
            : (count, $"{place}");

    private Dictionary<string, long> CountsOf(bool isSkipped) =>
        _reasons
            .Where(one => one.Key.IsSkipped == isSkipped)
            .ToDictionary(one => one.Key.Reason.Name, one => one.Value.Count);

    private string NoteOf((Reason Reason, bool IsSkipped) key) =>
        $"{(key.IsSkipped ? "Left out" : "Changed")}, {key.Reason.Name}: {_reasons[key].Count:N0}. {key.Reason.Text} "
        + $"The first: {_reasons[key].First}.";
}

using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>The changes to one user's mentions that are in the journal, but not yet in the table of mentions.</summary>
/// <param name="Position">The table is complete up to this position of the journal.</param>
/// <param name="Found">The messages that mention the user, and were posted or edited after that position.</param>
/// <param name="Changed">
/// The positions of the messages that were edited or deleted after that position, so that their stored mentions are
/// outdated.
/// </param>
/// <param name="IsPartial">
/// Whether the time limit was reached, so that only the newest events after that position were read.
/// </param>
internal sealed record MentionTail(long Position, List<JournalMessage> Found, List<long> Changed, bool IsPartial)
{
    /// <summary>
    /// The SQL condition that the stored mention <c>m</c> is neither outdated nor among <see cref="Found"/>.
    /// </summary>
    /// <remarks>It needs <see cref="Position"/> as the parameter <c>@complete</c>.</remarks>
    public string IsCurrent =>
        "m.position + 0 <= @complete"
        + (Changed.Count == 0 ? "" : $" AND m.position NOT IN ({string.Join(',', Changed)})");
}

/// <summary>
/// Finds, for one query, the mentions that the <see cref="MentionWriter"/> has not stored yet. Thread-safe.
/// </summary>
/// <remarks>
/// A long backlog of unprocessed events, as after an upgrade, is read in slices, the newest events first, until
/// <see cref="TimeLimit"/> has passed. The first slice is always read. It covers as many of the newest events as
/// <see cref="UnreadCounts"/> searches, which is the range in which release 0.2.1 counted mentions. So an upgrade from
/// that release hides no mention that was counted before. Of the further slices, only one runs at a time across all
/// queries, so that many users at once do not overload the database.
/// </remarks>
internal sealed class UnresolvedMentions(
    StoreAddress store,
    StoreReader reader,
    MentionSource source,
    MentionResolver resolver,
    DisplayNames names,
    TimeProvider time
)
{
    private readonly string _journal = store.Table(JournalSchema.Journal);
    private readonly string _state = new MentionTables(store).State;

    /// <summary>Held while a query reads a slice other than its first.</summary>
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>The maximum number of events in one slice.</summary>
    public int EventsMax { get; set; } = 50_000;

    /// <summary>After this time, a read begins no further slice.</summary>
    public TimeSpan TimeLimit { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>Returns the mentions of a user in the part of the journal that the writer has not processed.</summary>
    /// <param name="user">The mentioned user.</param>
    /// <param name="rooms">The events to search: a span for each room, the most active room first.</param>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<MentionTail> FindAsync(string user, List<EventSpan> rooms)
    {
        var began = time.GetTimestamp();
        var progress = new StoreStatement(
            $"SELECT position, coalesce((SELECT max(ordering) FROM {_journal}), 0) - position FROM {_state}"
        )
        {
            IsLookup = true,
        };
        var rows = await reader.ReadAsync(progress, row => (row.GetInt64(0), row.GetInt64(1))).ConfigureAwait(false);
        var (position, backlog) = rows[0];
        if (backlog <= 0)
            return new MentionTail(position, [], [], IsPartial: false);

        var ownNames = new MentionNames([
            (await names.ReadAsync([user]).ConfigureAwait(false)).FirstOrDefault((user, "")),
        ]);
        var afterOf = rooms.ToDictionary(room => room.Id, room => room.After);
        Dictionary<long, JournalMessage> found = [];
        HashSet<long> changed = [];
        List<EventSpan> rest = [];
        if (backlog <= EventsMax)
        {
            await ReadAsync(rooms).ConfigureAwait(false);
        }
        else
        {
            rest = await source.ReachingPastAsync(position, rooms).ConfigureAwait(false);
            await ReadSliceAsync(UnreadCounts.WindowOf(rest.ConvertAll(span => span.Length))).ConfigureAwait(false);
        }

        while (rest.Count > 0 && await TakeTurnAsync(began).ConfigureAwait(false))
        {
            try
            {
                await ReadSliceAsync(SharesOf(rest)).ConfigureAwait(false);
            }
            finally
            {
                _turn.Release();
            }
        }

        return new MentionTail(position, [.. found.Values], [.. changed], IsPartial: rest.Count > 0);

        // Reads the newest lengths[i] events of each remaining span i, and keeps the older events for a later slice.
        async Task ReadSliceAsync(List<long> lengths)
        {
            var slice = rest.Zip(lengths, (span, length) => span with { After = span.Last - length }).ToList();
            await ReadAsync(slice).ConfigureAwait(false);
            var older = rest.Select(
                (span, index) => index < slice.Count ? span with { Last = slice[index].After } : span
            );
            rest = await source
                .ReachingPastAsync(position, [.. older.Where(span => span.Length > 0)])
                .ConfigureAwait(false);
        }

        async Task ReadAsync(List<EventSpan> spans)
        {
            var changes = await source
                .ChangesAsync(position, spans, text => MentionParser.CandidatesIn(text, ownNames).Any())
                .ConfigureAwait(false);
            changed.UnionWith(changes.Changed.Where(message => message <= position));
            var messages = changes.Messages.Where(message => message.Item.Seq > afterOf[message.Id]);
            foreach (var mention in await resolver.ResolveAsync(messages).ConfigureAwait(false))
            {
                if (mention.User == user)
                    found[mention.Message.Position] = mention.Message;
            }
        }
    }

    /// <summary>Divides the <see cref="EventsMax"/> events of one slice equally among the spans.</summary>
    private List<long> SharesOf(List<EventSpan> spans) =>
        spans.ConvertAll(span => Math.Min(span.Length, Math.Max(1, EventsMax / spans.Count)));

    private async Task<bool> TakeTurnAsync(long began)
    {
        var left = TimeLimit - time.GetElapsedTime(began);
        return left > TimeSpan.Zero && await _turn.WaitAsync(left).ConfigureAwait(false);
    }
}

using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>What the table does not say yet about one user's mentions.</summary>
/// <param name="Position">The table is complete up to this position of the journal.</param>
/// <param name="Found">The messages that mention the user by a later event.</param>
/// <param name="Changed">The positions of the messages whose stored mentions a later event has outdated.</param>
/// <param name="IsPartial">The time ran out, and only the newest of the later events were read.</param>
internal sealed record MentionTail(long Position, List<JournalMessage> Found, List<long> Changed, bool IsPartial)
{
    /// <summary>The condition that the stored mention <c>m</c> is neither outdated nor among <see cref="Found"/>.</summary>
    /// <remarks>It takes <see cref="Position"/> as <c>@complete</c>.</remarks>
    public string IsCurrent =>
        "m.position + 0 <= @complete"
        + (Changed.Count == 0 ? "" : $" AND m.position NOT IN ({string.Join(',', Changed)})");
}

/// <summary>Resolves for one read what the <see cref="MentionWriter"/> has not reached yet. Thread-safe.</summary>
/// <remarks>
/// A long backlog, as after an upgrade, is read in slices, the newest events first. The first slice is the window of
/// <see cref="UnreadCounts"/>, in which 0.2.1 counts mentions. The others take turns with those of other reads, so that
/// many users at once do not overload the database.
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
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>The most events of one slice.</summary>
    public int EventsMax { get; set; } = 50_000;

    /// <summary>After this time, a read begins no further slice.</summary>
    public TimeSpan TimeLimit { get; set; } = TimeSpan.FromSeconds(2);

    /// <param name="user">Who is mentioned.</param>
    /// <param name="rooms">The events that matter, a span for each room, the most active room first.</param>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<MentionTail> OfAsync(string user, List<EventSpan> rooms)
    {
        var began = time.GetTimestamp();
        var (position, backlog) = (
            await reader
                .ReadAsync(
                    new(
                        $"SELECT position, coalesce((SELECT max(ordering) FROM {_journal}), 0) - position FROM {_state}"
                    )
                    {
                        IsLookup = true,
                    },
                    row => (row.GetInt64(0), row.GetInt64(1))
                )
                .ConfigureAwait(false)
        )[0];
        if (backlog <= 0)
            return new MentionTail(position, [], [], IsPartial: false);

        var self = new MentionNames([(await names.OfAsync([user]).ConfigureAwait(false)).FirstOrDefault((user, ""))]);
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

        // Takes so many of the newest events from each of the first spans.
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
                .ChangesAsync(position, spans, text => MentionParser.CandidatesIn(text, self).Any())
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

    private List<long> SharesOf(List<EventSpan> spans) =>
        spans.ConvertAll(span => Math.Min(span.Length, Math.Max(1, EventsMax / spans.Count)));

    private async Task<bool> TakeTurnAsync(long began)
    {
        var left = TimeLimit - time.GetElapsedTime(began);
        return left > TimeSpan.Zero && await _turn.WaitAsync(left).ConfigureAwait(false);
    }
}

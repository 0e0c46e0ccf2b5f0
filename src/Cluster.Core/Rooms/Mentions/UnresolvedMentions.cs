using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>What the table does not say yet about one user's mentions.</summary>
/// <param name="Position">The table is complete up to this position of the journal.</param>
/// <param name="Found">The messages that mention the user by a later event.</param>
/// <param name="Changed">The positions of the messages whose stored mentions a later event has outdated.</param>
/// <param name="IsPartial">There were too many later events, and only the newest of each room were read.</param>
internal sealed record MentionTail(long Position, List<JournalMessage> Found, List<long> Changed, bool IsPartial)
{
    /// <summary>The condition that the stored mention <c>m</c> is neither outdated nor among <see cref="Found"/>.</summary>
    public string IsCurrent =>
        $"m.position + 0 <= {Position}" + (Changed.Count == 0 ? "" : $" AND m.position NOT IN ({string.Join(',', Changed)})");
}

/// <summary>Resolves for one read what the <see cref="MentionWriter"/> has not reached yet. Thread-safe.</summary>
internal sealed class UnresolvedMentions(
    StoreAddress store, StoreReader reader, MentionSource source, MentionResolver resolver, DisplayNames names)
{
    private readonly string _journal = store.Table(JournalSchema.Journal);
    private readonly string _state = new MentionTables(store).State;

    /// <summary>The most events of the user's rooms that one read covers.</summary>
    public int EventsMax { get; set; } = 50_000;

    /// <summary>The largest number that each length may be cut to, so that their sum stays within a budget.</summary>
    public static long ShareOf(IEnumerable<long> lengths, long budget)
    {
        var sorted = lengths.Order().ToList();
        foreach (var (index, length) in sorted.Index())
        {
            var share = budget / (sorted.Count - index);
            if (length > share) return share;
            budget -= length;
        }

        return long.MaxValue;
    }

    /// <param name="user">Who is mentioned.</param>
    /// <param name="rooms">By the id of each room's journal, the sequence number after which messages matter.</param>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<MentionTail> OfAsync(string user, IReadOnlyDictionary<string, long> rooms)
    {
        var (position, backlog) = (await reader.ReadAsync(
            new($"SELECT position, coalesce((SELECT max(ordering) FROM {_journal}), 0) - position FROM {_state}"),
            row => (row.GetInt64(0), row.GetInt64(1))).ConfigureAwait(false))[0];
        if (backlog <= 0) return new MentionTail(position, [], [], IsPartial: false);

        List<(string Id, long After)> wanted = [.. rooms.Select(room => (room.Key, room.Value))];
        if (backlog > EventsMax) wanted = await NewestAsync(wanted).ConfigureAwait(false);
        var self = new MentionNames([(await names.OfAsync([user]).ConfigureAwait(false)).FirstOrDefault((user, ""))]);
        var (messages, changed) = await source.ChangesAsync(position, wanted, text => MentionParser.CandidatesIn(text, self).Any())
            .ConfigureAwait(false);
        var mentions = await resolver.ResolveAsync(messages.Where(message => message.Item.Seq > rooms[message.Id])).ConfigureAwait(false);
        return new MentionTail(
            position, [.. mentions.Where(mention => mention.User == user).Select(mention => mention.Message)], changed,
            IsPartial: wanted.Exists(room => room.After > rooms[room.Id]));
    }

    /// <summary>Short rooms stay whole, and long ones share the rest of the budget.</summary>
    private async Task<List<(string Id, long After)>> NewestAsync(List<(string Id, long After)> rooms)
    {
        var spans = await reader.ReadAsync(
            new(
                $"""
                SELECT w.id, w.after_seq, coalesce((SELECT max(sequence_number) FROM {_journal} WHERE persistence_id = w.id), 0)
                FROM {source.Wanted}
                """,
                MentionSource.WantedOf(rooms)),
            row => (Id: row.GetString(0), After: row.GetInt64(1), Head: row.GetInt64(2))).ConfigureAwait(false);
        var share = ShareOf(spans.Select(room => Math.Max(0, room.Head - room.After)), EventsMax);
        return spans.ConvertAll(room => (room.Id, Math.Max(room.After, room.Head - share)));
    }
}

using System.Data.Common;

namespace ActorCluster.ChatRooms;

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
internal sealed class UnresolvedMentions(JournalBacklog backlog, MentionSource source, UserMentions mentions)
{
    /// <summary>
    /// With more journal positions than this, the user's names are read first, so that other users' mentions are not
    /// held in memory. With fewer, they are read only if a message has an at sign.
    /// </summary>
    private const int FewPositions = 1_000;

    /// <summary>Returns the mentions of a user in the part of the journal that the writer has not processed.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<MentionTail> FindAsync(string user, UnprocessedEvents events)
    {
        var position = events.Position;
        var afterOf = events.Spans.ToDictionary(room => room.Id, room => room.After);
        var ownNames =
            events.Newest - position > FewPositions
                ? await mentions.Resolver.NamesOfAsync(user).ConfigureAwait(false)
                : null;
        Dictionary<long, JournalMessage> found = [];
        HashSet<long> changed = [];
        var isComplete = await backlog.ReadAsync(events, ReadAsync).ConfigureAwait(false);
        return new MentionTail(position, [.. found.Values], [.. changed], IsPartial: !isComplete);

        bool MayMention(string text) =>
            ownNames is null ? MentionParser.HasAtSign(text) : MentionParser.CandidatesIn(text, ownNames).Any();

        async Task ReadAsync(List<EventSpan> spans)
        {
            var changes = await source.ChangesAsync(position, spans, MayMention).ConfigureAwait(false);
            changed.UnionWith(changes.Changed.Where(message => message <= position));
            if (changes.Messages.Count == 0)
                return;
            ownNames ??= await mentions.Resolver.NamesOfAsync(user).ConfigureAwait(false);
            var messages = changes.Messages.FindAll(message =>
                message.Item.Seq > afterOf[message.Id]
                && (MayMention(message.Content.Text) || source.CountsAsReply(message))
            );
            foreach (var mention in await mentions.ResolveAsync(messages).ConfigureAwait(false))
            {
                if (mention.User == user)
                    found[mention.Message.Position] = mention.Message;
            }
        }
    }
}

using ActorCluster.ChatRooms;

namespace ActorCluster.UserData;

/// <summary>
/// Finds the messages that are a user's data, although they are unfinished or a bot has written them.
/// </summary>
internal sealed class RelatedMessages(RoomJournal journal, string user)
{
    private const int PageSize = 200;

    /// <summary>Returns the user's open messages, and those in which a bot is answering the user.</summary>
    public async IAsyncEnumerable<(string Room, long Seq)> OpenAsync()
    {
        foreach (
            var (room, seq) in await journal.Drafts.OfAuthorsAsync([user, .. journal.Bots.Ids]).ConfigureAwait(false)
        )
        {
            var message = await FindAsync(room, seq).ConfigureAwait(false);
            if (message is { Target: > 0 } && message.User != user && journal.Bots.Has(message.User))
                message = await FindAsync(room, message.Target).ConfigureAwait(false);
            if (message?.User == user)
                yield return (room, seq);
        }
    }

    /// <summary>Returns what bots have written in the user's direct conversations with them.</summary>
    public async IAsyncEnumerable<(string Room, RoomItem Item)> OfBotsAsync()
    {
        foreach (var bot in journal.Bots.Ids.Where(bot => bot != user))
        {
            var room = RoomKey.Direct(user, bot);
            if (
                await journal.Lists.ListAsync(user, withHidden: true, only: room).ConfigureAwait(false) is not [var own]
            )
                continue;
            var after = RoomAccess.Of(own.Entry).From - 1;
            while (
                await journal.MessagesAsync(room, after, long.MaxValue, PageSize, newest: false).ConfigureAwait(false)
                    is [.., var last] page
            )
            {
                foreach (
                    var item in page.Where(item =>
                        item.Event is SaidEvent { IsDeleted: false } && item.Event.User == bot
                    )
                )
                    yield return (room, item);
                after = last.Seq;
            }
        }
    }

    private async Task<SaidEvent?> FindAsync(string room, long seq) =>
        (await journal.Mentions.FindAsync(room, [seq]).ConfigureAwait(false)).FirstOrDefault()?.Content;
}

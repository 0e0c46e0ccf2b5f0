using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.AI;

/// <summary>Finds the users to whom a message is addressed.</summary>
internal sealed partial class Addressees(RoomJournal journal)
{
    /// <summary>How many of the room's messages are searched for the previous message of a thread.</summary>
    private const int LookBackMax = 200;

    /// <summary>
    /// Returns both users of a direct conversation, or else the mentioned members. If none is mentioned, it returns the
    /// user to whom the message replies.
    /// </summary>
    public async Task<IReadOnlyList<string>> OfAsync(string room, RoomItem item)
    {
        if (RoomName.KindOf(room) == RoomKind.Direct)
            return RoomName.UsersOf(room);
        if (await MentionedAsync(room, item).ConfigureAwait(false) is [_, ..] mentioned)
            return mentioned;
        return await RepliedToAsync(room, item).ConfigureAwait(false) is { } user ? [user] : [];
    }

    /// <summary>Returns the members who are mentioned outside quotations.</summary>
    private async Task<IReadOnlyList<string>> MentionedAsync(string room, RoomItem item)
    {
        var message = (SaidEvent)item.Event;
        if (!MentionParser.HasAtSign(message.Text))
            return [];
        var unquoted = item with { Event = message with { Text = Quotation().Replace(message.Text, "") } };
        var found = await journal
            .Mentions.Resolver.ResolveAsync([new(0, RoomJournal.IdOf(room), unquoted)])
            .ConfigureAwait(false);
        return found.ConvertAll(mention => mention.User);
    }

    /// <summary>As in the browser SDK's room/markdown.js, "> 5" is a comparison.</summary>
    [GeneratedRegex(@"^> (?! *[-+−±~.,=\p{Sc}]* ?\p{N}).*(?:\n>(?:[ \r].*|$))*", RegexOptions.Multiline)]
    private static partial Regex Quotation();

    /// <summary>
    /// A reply to a whole thread continues a dialogue if the thread's previous message has answered the same user.
    /// </summary>
    private async Task<string?> RepliedToAsync(string room, RoomItem item)
    {
        if (item.Event is not SaidEvent { Reply: > 0 } message)
            return null;
        if (message.Answers > 0)
            return await AuthorOfAsync(room, message.Answers).ConfigureAwait(false);
        var recent = await journal
            .MessagesAsync(room, message.Reply, item.Seq - 1, LookBackMax, newest: true)
            .ConfigureAwait(false);
        var previous = recent
            .Select(earlier => (SaidEvent)earlier.Event)
            .LastOrDefault(earlier => earlier.Reply == message.Reply && !earlier.IsDeleted && !IsOwnFollowUp(earlier));
        // A quick follow-up can precede the answer to the thread's first message.
        if (
            previous is null
            && await journal.FindAsync(room, message.Reply).ConfigureAwait(false) is { Event: SaidEvent } root
            && root.Event.User == message.User
        )
            return await MentionedAsync(room, root.ToItem(message.Reply)).ConfigureAwait(false) is [var asked]
                ? asked
                : null;
        return previous is not null && await AuthorOfAsync(room, previous.Target).ConfigureAwait(false) == message.User
            ? previous.User
            : await AuthorOfAsync(room, message.Reply).ConfigureAwait(false);

        bool IsOwnFollowUp(SaidEvent earlier) =>
            earlier.User == message.User && earlier.Answers == 0 && !MentionParser.HasAtSign(earlier.Text);
    }

    private async Task<string?> AuthorOfAsync(string room, long seq) =>
        ((await journal.FindAsync(room, seq).ConfigureAwait(false))?.Event as SaidEvent)?.User;
}

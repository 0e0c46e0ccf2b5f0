using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;

namespace ActorCluster.AI;

/// <summary>Finds the users to whom a message is addressed.</summary>
internal sealed partial class Addressees(RoomJournal journal)
{
    /// <summary>How many of the room's messages are searched for the previous message of a thread.</summary>
    private const int LookBackMax = 200;

    /// <summary>
    /// Returns both users of a direct conversation, or else those whom the message names. A message in a thread that
    /// names nobody continues its author's dialogue there.
    /// </summary>
    public async Task<IReadOnlyList<string>> OfAsync(string room, RoomItem item)
    {
        if (RoomName.KindOf(room) == RoomKind.Direct)
            return RoomName.UsersOf(room);
        var named = await NamedAsync(room, item).ConfigureAwait(false);
        if (named.Count > 0 || item.Event is not SaidEvent { Reply: > 0 } message)
            return named;

        var recent = await journal
            .MessagesAsync(room, message.Reply - 1, item.Seq - 1, LookBackMax, newest: true)
            .ConfigureAwait(false);
        foreach (var earlier in Enumerable.Reverse(recent))
        {
            var said = (SaidEvent)earlier.Event;
            if (said.IsDeleted || (said.Reply != message.Reply && earlier.Seq != message.Reply))
                continue;
            if (said.User != message.User)
            {
                if (
                    await AuthorOfAsync(room, said.Target).ConfigureAwait(false) == message.User
                    || (await MentionedAsync(room, earlier).ConfigureAwait(false)).Contains(message.User)
                )
                    return [said.User];
                break;
            }

            if (await NamedAsync(room, earlier).ConfigureAwait(false) is [_, ..] asked)
                return asked;
        }

        return await AuthorOfAsync(room, message.Reply).ConfigureAwait(false) is { } starter ? [starter] : [];
    }

    /// <summary>Returns the mentioned members, or else the other user whose message this one answers.</summary>
    private async Task<IReadOnlyList<string>> NamedAsync(string room, RoomItem item)
    {
        var mentioned = await MentionedAsync(room, item).ConfigureAwait(false);
        if (mentioned.Count > 0 || item.Event is not SaidEvent { Answers: > 0 } message)
            return mentioned;
        return await AuthorOfAsync(room, message.Answers).ConfigureAwait(false) is { } user && user != message.User
            ? [user]
            : [];
    }

    /// <summary>Returns the members who are mentioned outside quotations.</summary>
    private async Task<IReadOnlyList<string>> MentionedAsync(string room, RoomItem item)
    {
        var message = (SaidEvent)item.Event;
        if (!MentionParser.HasAtSign(message.Text))
            return [];
        var unquoted = item with { Event = message with { Text = Quotation().Replace(message.Text, "${code}") } };
        var found = await journal
            .Mentions.Resolver.ResolveAsync([new(0, RoomJournal.IdOf(room), unquoted)])
            .ConfigureAwait(false);
        return found.ConvertAll(mention => mention.User);
    }

    /// <summary>Before a number or without a space, the sign is rather a comparison or a face.</summary>
    [GeneratedRegex(
        @"^> (?! *[-+−±~.,=\p{Sc}]* ?\p{N}).*(?:\n>(?:[ \r].*|$))*" + $"|(?<code>{MentionParser.FencedCode})",
        RegexOptions.Multiline
    )]
    private static partial Regex Quotation();

    private async Task<string?> AuthorOfAsync(string room, long seq) =>
        ((await journal.FindAsync(room, seq).ConfigureAwait(false))?.Event as SaidEvent)?.User;
}

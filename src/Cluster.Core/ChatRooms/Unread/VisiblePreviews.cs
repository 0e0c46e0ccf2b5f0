namespace ActorCluster.ChatRooms;

/// <summary>Keeps deleted messages, and those of blocked users, out of a list's last messages. Thread-safe.</summary>
internal sealed class VisiblePreviews(MessagePages messages, BlockedAuthors? hidden)
{
    /// <summary>How many messages before a hidden one are searched, at the first and the second try.</summary>
    private static readonly int[] s_lookBacks = [20, 1_000];

    /// <summary>Replaces each last message that the user must not see with the newest one that they may.</summary>
    public async Task<List<OwnRoom>> WithVisibleLastAsync(string user, IReadOnlyList<OwnRoom> entries)
    {
        List<OwnRoom> result = [.. entries];
        var blocked = hidden is null ? [] : await hidden.OfAsync(user).ConfigureAwait(false);
        for (var i = 0; i < result.Count; i++)
        {
            if (result[i] is not { Last: { } last } entry || IsVisible(entry.Room, last))
                continue;
            var span = new EventSpan(RoomJournal.IdOf(entry.Room), RoomAccess.Of(entry).From - 1, last.Seq);
            RoomItem? visible = null;
            foreach (var count in s_lookBacks)
            {
                var earlier = await messages.ReadAsync(span, count, newest: true).ConfigureAwait(false);
                visible = earlier.FindLast(item => IsVisible(entry.Room, item));
                if (visible is not null || earlier.Count < count)
                    break;
            }

            result[i] = entry with { Last = InboxQueries.PreviewOf(visible) };

            // The deletion of a conversation's only messages must not move it up.
            if (visible is null && RoomKey.KindOf(entry.Room) == RoomKind.Direct)
                result[i] = result[i] with { At = DateTimeOffset.FromUnixTimeMilliseconds(last.AtUnixMs) };
        }

        return result;

        bool IsVisible(string room, RoomItem item) =>
            item.Event is not SaidEvent { IsDeleted: true }
            && !(BlockedAuthors.HideIn(room) && blocked.Contains(item.Event.User));
    }
}

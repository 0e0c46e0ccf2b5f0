using static ActorCluster.ChatRooms.ChatRoom;

namespace ActorCluster.ChatRooms;

/// <summary>Decides the edits, deletions, reactions and pins of a message that the member may read.</summary>
internal static class MessageChanges
{
    public static RoomDecision Decide(
        ChangeCommand change,
        RoomMember member,
        RoomKind kind,
        PinnedMessages pinned,
        Bots? bots
    )
    {
        if (change.Original is not { IsDeleted: false } message)
            return RoomRefusal.NoSuchMessage;
        var isOwn = message.User == member.User;
        ChangedEvent changed;
        switch (change)
        {
            case EditCommand when isOwn && message.Stream == StreamState.Open:
                return RoomRefusal.StillOpen;
            case EditCommand edit when isOwn:
                var data = edit.Data.Length > 0 ? edit.Data : message.Data;
                changed = new EditedEvent(member.User, edit.MessageSeq, edit.Text) { Data = data };
                return edit.Text == message.Text && data == message.Data ? default : changed;
            case DeleteCommand when isOwn || member.Role >= RoomRole.Moderator:
            case DeleteCommand when kind == RoomKind.Direct && bots?.Has(message.User) == true:
                return new DeletedEvent(member.User, change.MessageSeq);
            case ReactCommand react:
                changed = new ReactedEvent(member.User, react.MessageSeq, react.Emoji, react.IsOff);
                if (changed.Apply(message, 0) == message)
                    return default;
                var same = message.Reactions.FirstOrDefault(r => r.Emoji == react.Emoji);
                var isFull = same is null ? message.Reactions.Count >= ReactionsMax : same.Users.Count >= ReactingMax;
                return !react.IsOff && isFull ? RoomRefusal.TooManyReactions : changed;
            case PinCommand pin:
                return pin.Decide(kind, member.Role, pinned);
            default:
                return RoomRefusal.NotAllowed;
        }
    }
}

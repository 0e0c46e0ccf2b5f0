using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>The one rule for what a user may read of a room. Every path that sends room content asks it, and none trusts a client's cursor.</summary>
/// <param name="Since">Sequence of the user's join; 0 if the user is no member, and may read nothing.</param>
/// <param name="From">The first event that the user may read.</param>
/// <param name="Head">The room's newest event when it said so. Later events are for a stream alone, which sees the membership end.</param>
internal readonly record struct RoomAccess(long Since, long From, long Head)
{
    public bool IsMember => Since > 0;

    public static RoomAccess Of(MembershipStatus status) => new(status.JoinedSeq, status.ReadsFrom, status.Head);

    /// <summary>After a join that succeeded.</summary>
    public static RoomAccess Of(string room, RoomReply joined) =>
        new(
            joined.Since,
            Math.Max(FirstOf(RoomKey.KindOf(room), joined.Since), joined.ReadsFrom),
            Math.Max(joined.Head, joined.Since)
        );

    /// <summary>For messages, by a row of the user's own list, which does not say when a conference admitted the user.</summary>
    /// <remarks>A conversation has messages from before the membership only if an earlier owner of the id was erased.</remarks>
    public static RoomAccess Of(OwnRoom own) =>
        RoomKey.KindOf(own.Room) switch
        {
            var kind when RoomTraits.Of(kind).HasAttendance => default,
            RoomKind.Direct => new(own.Since, own.Since, own.Head),
            var kind => new(own.Since, FirstOf(kind, own.Since), own.Head),
        };

    /// <summary>For what came before a leave. If the membership had ended already, only a room that anybody may join shows it.</summary>
    /// <param name="room">Its key.</param>
    /// <param name="asked">What the room said of the user when the leave was sent.</param>
    /// <param name="leftAt">Sequence of the leave.</param>
    public static RoomAccess BeforeLeave(string room, MembershipStatus asked, long leftAt) =>
        asked.JoinedSeq > 0 && asked.JoinedSeq < leftAt ? Of(asked)
        : RoomKey.KindOf(room) == RoomKind.Public && !asked.IsClosed ? new(leftAt - 1, 1, leftAt)
        : default;

    /// <summary>The first event that a member of a chat room may read.</summary>
    public static long FirstOf(RoomKind kind, long since) => kind == RoomKind.Private ? since : 1;

    /// <summary>Both users of a conversation may upload before it exists, since its first message may carry a file.</summary>
    public static bool MayUpload(string room, string user, MembershipStatus status) =>
        status.JoinedSeq > 0 || RoomKey.IsConversationOf(room, user);

    public bool Covers(long seq) => IsMember && seq >= From && seq <= Head;

    /// <summary>The nearest cursor from which a stream or a page may go on. One beyond the head would skip the end of the membership.</summary>
    public long Clamp(long after) => Math.Max(From - 1, Math.Min(after, Head));

    /// <summary>An item as the user sees it: without the new text of a message that the user may not read.</summary>
    public RoomItem Shown(RoomItem item) =>
        item.Event is EditedEvent edited && edited.Of < From
            ? item with
            {
                Event = edited.WithoutContent(),
                Encoded = null,
            }
            : item;

    /// <summary>Whether an item ends this membership. It is the last one that the user gets.</summary>
    public bool EndsWith(RoomItem item, string user) => item.Seq > Since && item.Event.EndsMembershipOf(user);
}

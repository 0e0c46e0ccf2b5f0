namespace ActorCluster.ChatRooms;

/// <summary>
/// The range of a room's events that a user may read. Every path that sends room content uses this rule, and none
/// trusts a client's cursor.
/// </summary>
/// <param name="Since">
/// The sequence number of the user's join; 0 if the user is not a member, and may read nothing.
/// </param>
/// <param name="From">The first event that the user may read.</param>
/// <param name="Head">
/// The room's newest event when the access was determined. Only a live subscription may deliver later events, because
/// it also receives the event that ends the membership, and stops there.
/// </param>
internal readonly record struct RoomAccess(long Since, long From, long Head)
{
    public bool IsMember => Since > 0;

    public static RoomAccess Of(MembershipStatus status) => new(status.JoinedSeq, status.ReadsFrom, status.Head);

    /// <summary>Returns the access after a successful join.</summary>
    public static RoomAccess Of(string room, RoomReply joined) =>
        new(
            joined.Since,
            joined.ReadsFrom > 0 ? joined.ReadsFrom : FirstOf(RoomKey.KindOf(room), joined.Since),
            Math.Max(joined.Head, joined.Since)
        );

    /// <summary>
    /// Returns the access that an entry in the user's list of rooms grants. It grants none to a conference, because the
    /// entry does not record from which event on the user was admitted.
    /// </summary>
    /// <remarks>
    /// In a conversation, reading starts at the membership. Normally no message precedes it; if one does, it was
    /// written before an earlier user of the same id was erased, and must stay hidden.
    /// </remarks>
    public static RoomAccess Of(OwnRoom own) =>
        RoomKey.KindOf(own.Room) switch
        {
            var kind when RoomTraits.Of(kind).HasAttendance => default,
            RoomKind.Direct => new(own.Since, own.Since, own.Head),
            _ when own.ReadsFrom > 0 => new(own.Since, own.ReadsFrom, own.Head),
            var kind => new(own.Since, FirstOf(kind, own.Since), own.Head),
        };

    /// <summary>
    /// Returns the access to the events before a leave. If the membership had already ended, only an open public room
    /// grants any.
    /// </summary>
    /// <param name="room">The room's key.</param>
    /// <param name="status">The user's membership status when the leave was sent.</param>
    /// <param name="leftAt">The sequence number of the leave.</param>
    public static RoomAccess BeforeLeave(string room, MembershipStatus status, long leftAt)
    {
        if (status.JoinedSeq > 0 && status.JoinedSeq < leftAt)
            return Of(status);
        var anyoneMayJoin = RoomKey.KindOf(room) == RoomKind.Public && !status.IsClosed;
        return anyoneMayJoin ? new RoomAccess(Since: leftAt - 1, From: status.DeletedSeq + 1, Head: leftAt) : default;
    }

    /// <summary>Returns the first event that a member of a chat room may read.</summary>
    public static long FirstOf(RoomKind kind, long since) => kind == RoomKind.Private ? since : 1;

    /// <summary>
    /// Returns whether a user may upload files to a room. Members may, and so may both users of a conversation that
    /// does not exist yet, because its first message may carry a file.
    /// </summary>
    public static bool MayUpload(string room, string user, MembershipStatus status) =>
        status.JoinedSeq > 0 || RoomKey.IsConversationOf(room, user);

    public bool Covers(long seq) => IsMember && seq >= From && seq <= Head;

    /// <summary>
    /// Limits a cursor to the readable range. A cursor beyond the head could skip the event that ends the membership.
    /// </summary>
    public long Clamp(long after) => Math.Max(From - 1, Math.Min(after, Head));

    /// <summary>
    /// Returns an event as the user may see it: an edit lacks its new text if the user may not read the message.
    /// </summary>
    public RoomItem Redact(RoomItem item) =>
        item.Event is EditedEvent edited && edited.MessageSeq < From
            ? item with
            {
                Event = edited.WithoutContent(),
                Encoded = null,
            }
            : item;

    /// <summary>
    /// Returns whether an event ends this membership. It is then the last one that the user receives.
    /// </summary>
    public bool EndsWith(RoomItem item, string user) => item.Seq > Since && item.Event.EndsMembershipOf(user);
}

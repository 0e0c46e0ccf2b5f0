namespace ActorCluster.ChatRooms;

/// <summary>
/// The rules for roles when members leave and rejoin, such as who becomes the next owner. Only a moderator inherits a
/// room, because an owner has chosen them; nobody gains rights by waiting or joining. The events have an empty user,
/// because the room itself causes them.
/// </summary>
/// <remarks>
/// When <see cref="ChatRoom"/> applies a leave, it makes the successor an owner whatever their role. When it
/// applies a join, it ignores the user's earlier role, and makes them the owner of an empty room. That must not change,
/// or stored rooms would replay to a different state. So this class only tracks leaves and joins, and corrects the
/// roles by adding events when a new command is decided. Not thread-safe.
/// </remarks>
/// <param name="members">The room's members.</param>
/// <param name="isBot">Tells whether a user is a program. A bot inherits no room.</param>
internal sealed class Succession(Dictionary<string, RoomMember> members, Func<string, bool> isBot)
{
    private readonly HashSet<string> _formerGuests = new(StringComparer.Ordinal);

    /// <summary>The owner who left the room without an heir; empty for none.</summary>
    private string _lastOwner = "";

    /// <summary>
    /// Returns the member who becomes the owner if this user leaves: the one with the highest role, then the earliest
    /// join. Returns null if no successor is needed or available.
    /// </summary>
    public RoomMember? SuccessorOf(string user)
    {
        if (members.GetValueOrDefault(user)?.Role != RoomRole.Owner)
            return null;
        if (members.Values.Any(other => other.User != user && other.Role == RoomRole.Owner))
            return null;
        return members.Values.Where(other => other.User != user).MinBy(Seniority);
    }

    /// <summary>Returns whether the user may rejoin as the owner, even if the room is closed.</summary>
    public bool MayReclaim(string user) =>
        user == _lastOwner && !members.Values.Any(member => member.Role == RoomRole.Owner);

    /// <summary>Returns whether a person is left who may invite others.</summary>
    public bool HasInviter() => members.Values.Any(member => member.Role != RoomRole.Guest && !isBot(member.User));

    /// <summary>
    /// Returns the events that set the roles after a user has left. A successor who may not inherit keeps their role.
    /// </summary>
    public IReadOnlyList<RoomEvent> AfterLeaveOf(string user)
    {
        if (SuccessorOf(user) is not { } successor)
            return [];
        List<RoomEvent> events = MayInherit(successor)
            ? []
            : [Appoint(successor.User, Moderation.ActOf(successor.Role))];
        if (HeirsOf(user).MinBy(Seniority) is { } heir)
            events.Add(Appoint(heir.User, RoomAct.Owner));
        return events;
    }

    /// <summary>Returns the event that takes the owner's role from a bot whose join creates the room.</summary>
    public IReadOnlyList<RoomEvent> AfterCreationBy(string user, bool isOwned) =>
        isOwned && isBot(user) ? [Appoint(user, RoomAct.Member)] : [];

    /// <summary>
    /// Returns the event that corrects a user's role after their join. A former guest and the last owner get theirs
    /// back. Anybody else is a member, even in an empty room, because its history is not theirs.
    /// </summary>
    public IReadOnlyList<RoomEvent> AfterJoinOf(string user, bool isOwned)
    {
        var applied = isOwned && members.Count == 0 ? RoomAct.Owner : RoomAct.Member;
        var due =
            _formerGuests.Contains(user) ? RoomAct.Guest
            : MayReclaim(user) ? RoomAct.Owner
            : RoomAct.Member;
        return due == applied ? [] : [Appoint(user, due)];
    }

    /// <summary>Called before a member is removed.</summary>
    public void OnLeaving(string user, bool isVoluntary)
    {
        var role = members.GetValueOrDefault(user)?.Role;
        if (role == RoomRole.Guest && _formerGuests.Count < ChatRoom.ListedMax)
            _formerGuests.Add(user);
        if (role == RoomRole.Owner && !HeirsOf(user).Any())
            _lastOwner = isVoluntary ? user : "";
    }

    public void OnJoining(string user) => _formerGuests.Remove(user);

    /// <summary>Returns whether the user is remembered as a former guest or as the last owner.</summary>
    public bool Remembers(string user) => user == _lastOwner || _formerGuests.Contains(user);

    public void Forget(string user)
    {
        _formerGuests.Remove(user);
        if (user == _lastOwner)
            _lastOwner = "";
    }

    public ChatRoomMetadata SaveIn(ChatRoomMetadata metadata) =>
        metadata with
        {
            FormerGuests = [.. _formerGuests.Order(StringComparer.Ordinal)],
            LastOwner = _lastOwner,
        };

    public void Restore(ChatRoomMetadata metadata)
    {
        _formerGuests.UnionWith(metadata.FormerGuests);
        _lastOwner = metadata.LastOwner;
    }

    private bool MayInherit(RoomMember member) =>
        member.Role == RoomRole.Owner || (member.Role == RoomRole.Moderator && !isBot(member.User));

    private IEnumerable<RoomMember> HeirsOf(string user) =>
        members.Values.Where(other => other.User != user && MayInherit(other));

    private static (int, long) Seniority(RoomMember member) => (-(int)member.Role, member.Since);

    private static ManagedEvent Appoint(string user, RoomAct role) => new("", role, user, "");
}

using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Chat;

/// <summary>What becomes of roles when members go and come back. Its events have no user: the room does them.</summary>
/// <remarks>
/// Replay makes any heir the owner and any newcomer a member, as stored rooms require. So this only watches the replay, and corrects it by
/// further events when a command is decided. Not thread-safe.
/// </remarks>
/// <param name="members">The room's.</param>
internal sealed class Succession(Dictionary<string, RoomMember> members)
{
    private readonly HashSet<string> _formerGuests = new(StringComparer.Ordinal);

    /// <summary>Who left the room with no owner, or with guests alone; empty for nobody.</summary>
    private string _lastOwner = "";

    /// <summary>The member who becomes the owner if this one goes: the highest role, then the earliest. Null if none is needed or there.</summary>
    public RoomMember? HeirOf(string user) =>
        members.GetValueOrDefault(user)?.Role != RoomRole.Owner
        || members.Values.Any(other => other.User != user && other.Role == RoomRole.Owner)
            ? null
            : members.Values.Where(other => other.User != user).MinBy(other => (-(int)other.Role, other.Since));

    /// <summary>The user may come back as the owner, even if the room is closed.</summary>
    public bool Reclaims(string user) =>
        user == _lastOwner && !members.Values.Any(member => member.Role == RoomRole.Owner);

    public IReadOnlyList<RoomEvent> AfterLeaveOf(string user) =>
        HeirOf(user) is { } heir
            ? [Appoint(heir.User, heir.Role == RoomRole.Guest ? RoomAct.Guest : RoomAct.Owner)]
            : [];

    public IReadOnlyList<RoomEvent> AfterJoinOf(string user) =>
        _formerGuests.Contains(user) ? [Appoint(user, RoomAct.Guest)]
        : members.Count > 0 && Reclaims(user) ? [Appoint(user, RoomAct.Owner)]
        : [];

    /// <summary>Called before a member is taken out.</summary>
    public void Leaves(string user, bool isOwnWish)
    {
        var role = members.GetValueOrDefault(user)?.Role;
        if (role == RoomRole.Guest && _formerGuests.Count < ChatRoom.ListedMax)
            _formerGuests.Add(user);
        if (role == RoomRole.Owner && members.Values.All(other => other.User == user || other.Role == RoomRole.Guest))
            _lastOwner = isOwnWish ? user : "";
    }

    public void Joins(string user) => _formerGuests.Remove(user);

    /// <summary>The user would come back as a guest or as the owner.</summary>
    public bool Remembers(string user) => user == _lastOwner || _formerGuests.Contains(user);

    public void Forget(string user)
    {
        _formerGuests.Remove(user);
        if (user == _lastOwner)
            _lastOwner = "";
    }

    public RoomCharter SaveIn(RoomCharter charter) =>
        charter with
        {
            FormerGuests = [.. _formerGuests.Order(StringComparer.Ordinal)],
            LastOwner = _lastOwner,
        };

    public void Restore(RoomCharter charter)
    {
        _formerGuests.UnionWith(charter.FormerGuests);
        _lastOwner = charter.LastOwner;
    }

    private static ManagedEvent Appoint(string user, RoomAct role) => new("", role, user, "");
}

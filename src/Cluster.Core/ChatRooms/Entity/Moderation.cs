using static ActorCluster.ChatRooms.ChatRoom;

namespace ActorCluster.ChatRooms;

/// <summary>Decides invitations, bans, roles and a room's other managing actions. It only reads the room's state.</summary>
internal sealed class Moderation(
    IReadOnlyDictionary<string, RoomMember> members,
    IReadOnlyDictionary<string, string> invitations,
    IReadOnlySet<string> banned,
    Succession succession,
    Func<string, bool> isBot
)
{
    public required RoomKind Kind { get; init; }

    public required bool IsOwned { get; init; }

    public required bool IsClosed { get; init; }

    public static RoomRole RoleOf(RoomAct act) =>
        act switch
        {
            RoomAct.Owner => RoomRole.Owner,
            RoomAct.Moderator => RoomRole.Moderator,
            RoomAct.Guest => RoomRole.Guest,
            _ => RoomRole.Member,
        };

    public static RoomAct ActOf(RoomRole role) =>
        role switch
        {
            RoomRole.Owner => RoomAct.Owner,
            RoomRole.Moderator => RoomAct.Moderator,
            RoomRole.Guest => RoomAct.Guest,
            _ => RoomAct.Member,
        };

    public RoomDecision Decide(ManageCommand manage, RoomRole role)
    {
        var requiredRole = manage.Act switch
        {
            RoomAct.Invite => RoomRole.Member,
            RoomAct.Remove or RoomAct.Ban or RoomAct.Forgive or RoomAct.Title or RoomAct.Topic => RoomRole.Moderator,
            _ => RoomRole.Owner,
        };
        var target = members.GetValueOrDefault(manage.Whom);
        if (Kind == RoomKind.Direct || role < requiredRole || target?.Role > role)
            return RoomRefusal.NotAllowed;
        var rejection = CheckManage(manage, target);
        if (rejection != RoomRefusal.None || !ChangesState(manage, target))
            return rejection;
        return manage.Act switch
        {
            RoomAct.Title or RoomAct.Topic => new ManagedEvent(manage.User, manage.Act, "", manage.Text),
            RoomAct.Close or RoomAct.Open => new ManagedEvent(manage.User, manage.Act, "", ""),
            RoomAct.Invite when isBot(manage.Whom) => RoomDecision.Of([
                new ManagedEvent(manage.User, manage.Act, manage.Whom, ""),
                new JoinedEvent(manage.Whom),
                .. succession.AfterJoinOf(manage.Whom, IsOwned),
            ]),
            RoomAct.Remove or RoomAct.Ban => new RoomDecision(
                new ManagedEvent(manage.User, manage.Act, manage.Whom, "")
            )
            {
                Then =
                [
                    .. succession.AfterLeaveOf(manage.Whom),
                    .. manage.Act == RoomAct.Ban ? WithdrawInvitationsBy(manage.Whom) : [],
                ],
            },
            _ => new ManagedEvent(manage.User, manage.Act, manage.Whom, ""),
        };
    }

    /// <summary>
    /// Returns why the room's state or limits forbid an action that the user is authorized for.
    /// <paramref name="target"/> is null if the action's target is not a member.
    /// </summary>
    private RoomRefusal CheckManage(ManageCommand manage, RoomMember? target) =>
        manage.Act switch
        {
            RoomAct.Invite when banned.Contains(manage.Whom) => RoomRefusal.Removed,
            RoomAct.Invite when invitations.Count >= ListedMax => RoomRefusal.RoomFull,
            RoomAct.Invite when isBot(manage.Whom) && members.Count >= MembersMax => RoomRefusal.RoomFull,
            RoomAct.Ban when banned.Count >= ListedMax => RoomRefusal.RoomFull,
            RoomAct.Forgive when !banned.Contains(manage.Whom) => RoomRefusal.NobodyThere,
            RoomAct.Remove when target is null && !invitations.ContainsKey(manage.Whom) => RoomRefusal.NobodyThere,
            RoomAct.Title when manage.Text.Length > TitleCharactersMax => RoomRefusal.TextTooLong,
            RoomAct.Topic when manage.Text.Length > TopicCharactersMax => RoomRefusal.TextTooLong,
            RoomAct.Invite or RoomAct.Ban or RoomAct.Forgive or RoomAct.Remove => RoomRefusal.None,
            RoomAct.Title or RoomAct.Topic or RoomAct.Close or RoomAct.Open => RoomRefusal.None,
            // The remaining actions assign a role.
            _ when target is null => RoomRefusal.NobodyThere,
            _ when manage.Act != RoomAct.Owner && IsOnlyOwner(target) => RoomRefusal.LastOwner,
            _ => RoomRefusal.None,
        };

    /// <summary>Returns whether an action that <see cref="CheckManage"/> allows needs an event.</summary>
    private bool ChangesState(ManageCommand manage, RoomMember? target) =>
        manage.Act switch
        {
            RoomAct.Invite when isBot(manage.Whom) => target is null,
            RoomAct.Invite => target is null && (manage.ReplacesInvitation || !invitations.ContainsKey(manage.Whom)),
            RoomAct.Ban => !banned.Contains(manage.Whom),
            RoomAct.Forgive or RoomAct.Remove or RoomAct.Title or RoomAct.Topic => true,
            RoomAct.Close => !IsClosed,
            RoomAct.Open => IsClosed,
            _ => target!.Role != RoleOf(manage.Act),
        };

    private bool IsOnlyOwner(RoomMember member) =>
        member.Role == RoomRole.Owner && members.Values.Count(other => other.Role == RoomRole.Owner) == 1;

    private IEnumerable<RoomEvent> WithdrawInvitationsBy(string user) =>
        invitations
            .Where(invited => invited.Value == user && invited.Key != user)
            .Select(invited => invited.Key)
            .Order(StringComparer.Ordinal)
            .Select(invited => new ManagedEvent("", RoomAct.Remove, invited, ""));
}

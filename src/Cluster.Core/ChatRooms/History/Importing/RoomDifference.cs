using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>
/// Finds the events that give a room the state which the archive states. After a complete history there are none. Pure.
/// </summary>
internal static class RoomDifference
{
    /// <param name="wanted">The archive's room.</param>
    /// <param name="state">The room's state.</param>
    /// <param name="info">Its title, topic and data.</param>
    /// <param name="past">Its stored events.</param>
    public static IEnumerable<RoomEvent> EventsFor(ArchiveRoom wanted, RoomSnapshot state, RoomInfo info, RoomPast past)
    {
        var metadata = state.Metadata;
        var pinned = (state.State as PinnedMessages ?? PinnedMessages.None).Seqs;
        IEnumerable<RoomEvent> ofKind = wanted.Direct is null ? OfGroup(wanted, state, info, past) : [];
        return
        [
            .. ofKind,
            .. wanted.Blockers!.Except(metadata.Blockers).Select(user => new BlockedEvent(user, IsOff: false)),
            .. When(
                (wanted.Type, wanted.Data) != (info.Type, info.DataText),
                new DataSetEvent("", wanted.Type!, wanted.Data!)
            ),
            // A further pin would displace one.
            .. wanted
                .Pins!.Select(past.SeqOf)
                .Except([0, .. pinned])
                .Take(PinnedMessages.Max - pinned.Length)
                .Select(seq => new PinnedEvent("", seq, IsOff: false)),
        ];
    }

    /// <summary>Removes the members whom the source has brought, and no longer has. An id that has got a successor leaves.</summary>
    public static List<RoomEvent> Removals(ArchiveRoom wanted, RoomSnapshot state, RoomPast past) =>
        [
            .. state
                .Members.Select(member => member.User)
                .Except(wanted.Members!.Select(member => member.User))
                .Where(past.HasBrought)
                .Select(user =>
                    past.Superseded.Contains(user) ? new LeftEvent(user) : (RoomEvent)Did(RoomAct.Remove, user)
                ),
        ];

    private static IEnumerable<RoomEvent> OfGroup(ArchiveRoom wanted, RoomSnapshot state, RoomInfo info, RoomPast past)
    {
        var metadata = state.Metadata;
        var roles = state.Members.ToDictionary(member => member.User, member => member.Role);
        var banned = wanted.Banned!.ToHashSet();
        var members = wanted.Members!.Where(member => !banned.Contains(member.User)).ToList();
        var users = members.ConvertAll(member => member.User);
        var withOtherRole = members.Where(member =>
            roles.GetValueOrDefault(member.User, RoomRole.Member) != (member.Role ?? RoomRole.Member)
        );
        return
        [
            .. users.Except(roles.Keys).Select(user => new JoinedEvent(user)),
            .. withOtherRole.Select(member => Did(Moderation.ActOf(member.Role ?? RoomRole.Member), member.User)),
            .. Removals(wanted, state, past),
            .. banned.Except(metadata.Banned).Select(user => Did(RoomAct.Ban, user)),
            .. wanted
                .Invited!.Except([.. metadata.Invited, .. users, .. banned])
                .Select(user => Did(RoomAct.Invite, user)),
            .. When(wanted.Title != info.Title, new ManagedEvent("", RoomAct.Title, "", wanted.Title!)),
            .. When(wanted.Topic != info.Topic, new ManagedEvent("", RoomAct.Topic, "", wanted.Topic!)),
            .. When(wanted.Closed != metadata.IsClosed, Did(wanted.Closed ? RoomAct.Close : RoomAct.Open, "")),
        ];
    }

    private static RoomEvent[] When(bool isNeeded, RoomEvent roomEvent) => isNeeded ? [roomEvent] : [];

    private static ManagedEvent Did(RoomAct act, string whom) => new("", act, whom, "");
}

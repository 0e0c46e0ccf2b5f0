using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Applies a user's blocks to the commands that put a room on their list. The room itself does not know of those blocks.</summary>
internal static class Invitations
{
    /// <summary>The user on whose list a command may put its room; null for nobody.</summary>
    public static string? InviteeOf(RoomCommand command) =>
        command switch
        {
            ManageCommand { Act: RoomAct.Invite } manage => manage.Whom,
            ConferenceCommand.Do { Act: ConferenceAct.Invite or ConferenceAct.Host, Whom.Length: > 0 } act => act.Whom,
            _ => null,
        };

    /// <summary>The command to send, or why there is none.</summary>
    /// <exception cref="HostException">The room did not answer.</exception>
    public static async Task<Result<RoomCommand>> CheckAsync(
        string room,
        RoomCommand command,
        string invitee,
        IRoomHost host
    )
    {
        if (await host.Store.BlockedByAsync(invitee, command.User).ConfigureAwait(false) is not { } blocked)
            return Rejections.DatabaseUnavailable();
        if (blocked.Count > 0)
        {
            // A host has the conference on their list, so making an absent user one is an invitation.
            var promotesParticipant =
                command is ConferenceCommand.Do { Act: ConferenceAct.Host }
                && (await host.MembershipAsync(room, invitee).ConfigureAwait(false)).JoinedSeq > 0;
            return promotesParticipant ? Result.Of(command) : Rejections.Of(RoomRefusal.Blocked, room);
        }
        if (command is not ManageCommand invite)
            return Result.Of(command);

        // An invitation that the user is not shown must not swallow this one.
        return await host.Store.BlockedInvitationAsync(invitee, room).ConfigureAwait(false) is { } unseen
            ? Result.Of<RoomCommand>(invite with { Renews = unseen.Count > 0 })
            : Rejections.DatabaseUnavailable();
    }
}

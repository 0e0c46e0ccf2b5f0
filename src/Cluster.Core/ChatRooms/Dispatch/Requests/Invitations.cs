using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// Rejects invitations from users whom the invitee has blocked. This is checked before the command is sent, because the
/// room does not know its invitees' blocks.
/// </summary>
internal static class Invitations
{
    /// <summary>Returns the user to whose room list a command may add its room, or null if there is none.</summary>
    public static string? InviteeOf(RoomCommand command) =>
        command switch
        {
            ManageCommand { Act: RoomAct.Invite } manage => manage.Whom,
            ConferenceCommand.Do { Act: ConferenceAct.Invite or ConferenceAct.Host, Whom.Length: > 0 } act => act.Whom,
            _ => null,
        };

    /// <summary>Returns the command to send, or a rejection.</summary>
    /// <exception cref="CallFailedException">The room did not reply.</exception>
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
            // A conference appears in its hosts' room lists, so making an absent user a host counts as an invitation.
            var promotesParticipant =
                command is ConferenceCommand.Do { Act: ConferenceAct.Host }
                && (await host.MembershipAsync(room, invitee).ConfigureAwait(false)).JoinedSeq > 0;
            return promotesParticipant ? Result.Of(command) : Rejections.Of(RoomRefusal.Blocked, room);
        }
        if (command is not ManageCommand invite)
            return Result.Of(command);

        // The invitee may already have an invitation to this room that is hidden, because it came from a user whom they
        // have blocked. The room would then ignore this invitation as a duplicate, so mark it as a renewal.
        return await host.Store.BlockedInvitationAsync(invitee, room).ConfigureAwait(false) is { } hidden
            ? Result.Of<RoomCommand>(invite with { ReplacesInvitation = hidden.Count > 0 })
            : Rejections.DatabaseUnavailable();
    }
}

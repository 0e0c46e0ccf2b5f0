using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Effects;

/// <summary>
/// Lets a message wait for a room that the application's code creates a moment later. A client could take that room's
/// name meanwhile, and must not get the message.
/// </summary>
internal sealed class RoomWait(IChatHost chat, TimeSpan limit)
{
    /// <summary>Stands for the outcome of a message that waits. It is never stored.</summary>
    public static readonly StoredOutcome Pending = new(nameof(Pending));

    public static readonly StoredOutcome NoRoom = new(nameof(RoomRefusal.NotInRoom));

    /// <summary>Returns the outcome of a message that has found its room missing; null if it can be posted now.</summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    public async Task<StoredOutcome?> CheckAsync(string room, TimeSpan waited)
    {
        var status = await chat.MembershipAsync(room, "").ConfigureAwait(false);
        if (!status.Exists)
            return status.DeletedSeq == 0 && waited < limit ? Pending : NoRoom;
        if (RoomKey.KindOf(room) == RoomKind.Direct)
            return null; // Its name decides who reads it.
        var first = await chat.Store.ReadAsync(room, status.DeletedSeq, 1).ConfigureAwait(false)
            ?? throw new CallFailedException(CallFailure.StoreUnavailable, Rejections.DatabaseUnavailable().Message);
        return first is [{ Event: CreatedEvent { IsByServer: true } }] ? null : NoRoom;
    }
}

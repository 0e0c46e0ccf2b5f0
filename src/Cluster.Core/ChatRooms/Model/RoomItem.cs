using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>A committed event of a room, shared by all of the room's subscribers on this node.</summary>
/// <param name="Seq">The sequence number, without gaps from 1.</param>
/// <param name="Event">The event.</param>
/// <param name="AtUnixMs">When the room's actor decided on the event.</param>
internal sealed record RoomItem(long Seq, RoomEvent Event, long AtUnixMs) : EntityItem(Seq, AtUnixMs)
{
    public override int Size => FrameBudget.OfText(Event.User.Length + Event.TextLength);

    /// <summary>
    /// The event as the gateway sends it, cached by the first subscriber that needs it. A race is harmless, because
    /// both write the same bytes.
    /// </summary>
    public byte[]? Encoded { get; set; }

    /// <summary>
    /// The number of members after the event. Rows that an upgrade has taken over
    /// do not record it, so it is null for them until a <see cref="RoomWindow"/> has computed it.
    /// </summary>
    public int? MembersAfter { get; set; }
}

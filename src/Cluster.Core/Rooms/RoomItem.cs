using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>One committed event of a room, shared by all who follow it on this node.</summary>
/// <param name="Seq">Its place in the room, gapless from 1.</param>
/// <param name="Event">What happened.</param>
/// <param name="AtUnixMs">When the room's owner decided it.</param>
internal sealed record RoomItem(long Seq, RoomEvent Event, long AtUnixMs) : EntityItem(Seq, AtUnixMs)
{
    public override int Size => FrameBudget.OfText(Event.User.Length + Event.TextLength);

    /// <summary>What the gateway sends for it, encoded by whoever needs it first; two who race write the same.</summary>
    public byte[]? Encoded { get; set; }

    /// <summary>Members of the room after it. Null for a row of the former engine, until a window has counted them.</summary>
    public int? MembersAfter { get; set; }
}

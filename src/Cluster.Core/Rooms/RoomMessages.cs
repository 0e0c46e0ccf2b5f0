using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Persistence;

namespace ActorCluster.Rooms;

/// <summary>A command for a room, which is answered with a <see cref="RoomReply"/>.</summary>
internal sealed record RoomCall(string Key, long Number, RoomCommand Command, CommandId Id, long After)
    : EntityCall(Key, Number, Id, After)
{
    public override string Method => $"room/{RoomCodecs.All.Of(Command).Name}";

    public override int Size =>
        FrameBudget.OfText(Key.Length + Command.User.Length + Command.TextLength + Trace.Length);

    public override void Count(object result, Meters meters)
    {
        if (Command is SayCommand && result is RoomReply { Refusal: RoomRefusal.None })
            meters.MessageStored();
    }
}

/// <summary>Asks for a user's <see cref="MembershipStatus"/>.</summary>
internal sealed record RoomQuery(string Key, long Number, string User, bool WithState = false)
    : EntityRequest(Key, Number)
{
    public StatePart Part { get; init; }
}

/// <summary>A member is typing.</summary>
internal sealed record RoomTyping(string Key, string User) : IEntitySignal;

/// <summary>A row of a room's journal; its place there is its sequence.</summary>
/// <param name="Event">What happened.</param>
/// <param name="AtUnixMs">When the owner decided it.</param>
/// <param name="Command">Whose repeat it answers; default for none.</param>
/// <param name="Members">Members after it; null in rows of the former engine.</param>
internal sealed record StoredEvent(RoomEvent Event, long AtUnixMs, CommandId Command, int? Members) : JournalEvent
{
    /// <summary>How many messages there were up to it, by which unread ones are counted; null in rows of which that is not known.</summary>
    public long? Messages { get; init; }

    /// <inheritdoc cref="RoomCommand.Mark" />
    public uint Mark { get; init; }

    /// <summary>Whose own list of rooms changes by it. Not kept.</summary>
    public IReadOnlyList<MemberChange> Changes { get; init; } = [];

    /// <summary>Files of which nobody knows any more by it. Not kept.</summary>
    public IReadOnlyList<RoomFile> Dropped { get; init; } = [];

    public override RoomItem ToItem(long seq) => new(seq, Event, AtUnixMs) { MembersAfter = Members };
}

/// <summary>A room as a snapshot keeps it.</summary>
/// <param name="CreatedBy">Who made it; null: nobody has.</param>
/// <param name="Members">In the order of their joins.</param>
/// <param name="Clients">Their commands whose repeat is known, the longest idle first.</param>
/// <param name="State">What its kind of room holds beside the members.</param>
internal sealed record RoomSnapshot(
    string? CreatedBy,
    IReadOnlyList<RoomMember> Members,
    IReadOnlyList<ClientCommands> Clients,
    IRoomState? State = null
) : IWire, IReplacesOlder
{
    /// <summary>Of a chat room.</summary>
    public RoomCharter Charter { get; init; } = RoomCharter.None;

    /// <inheritdoc cref="StoredEvent.Messages" />
    public long Messages { get; init; }
}

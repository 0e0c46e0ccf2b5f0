using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Rooms;

/// <summary>Goes to a room; the region routes by its name alone. Each is sent again until it is answered, so a lost one is no news.</summary>
internal interface IEntityMessage : IWire, IDeadLetterSuppression
{
    string Room { get; }
}

/// <summary>A command for a room.</summary>
/// <param name="Room">Which.</param>
/// <param name="Number">Of the asker's own, for the answer.</param>
/// <param name="Command">What is asked.</param>
/// <param name="Id">Makes a repeat harmless.</param>
/// <param name="After">As in <see cref="IRoomHost.ExecuteAsync"/>.</param>
internal sealed record RoomCall(string Room, long Number, RoomCommand Command, CommandId Id, long After) : IEntityMessage
{
    /// <summary>Id of the caller's span; empty where it is not traced.</summary>
    public string Trace { get; init; } = "";
}

/// <summary>Calls to one room, in their order. A node that does not know it drops it; each is repeated by itself then.</summary>
internal sealed record EntityCallBundle(IReadOnlyList<RoomCall> Calls) : IEntityMessage
{
    public const int CallsMax = 64;

    public string Room => Calls[0].Room;
}

/// <summary>Asks whether a user is a member, and what they may know of the room's state.</summary>
internal sealed record RoomQuestion(string Room, long Number, string User, bool WithState = false) : IEntityMessage;

/// <summary>The sender wants to be told what commits from now on, or no more.</summary>
internal sealed record EntitySubscribe(string Room, bool Stop = false) : IEntityMessage
{
    /// <summary>Users of a conference whose connections the sender holds.</summary>
    public IReadOnlyCollection<string> Attending { get; init; } = [];

    /// <summary>Users of a conference for whom the sender holds an event stream of the HTTP API.</summary>
    public IReadOnlyCollection<string> Watching { get; init; } = [];
}

/// <summary>A member writes something; told to those who follow the room, and forgotten.</summary>
internal sealed record RoomTyping(string Room, string User) : IEntityMessage;

/// <summary>The answer to it, of committed state.</summary>
internal sealed record EntitySubscribed(string Room, long Head, int Members) : IWire, IDeadLetterSuppression;

/// <summary>Answers to one node, gathered.</summary>
internal sealed record EntityAnswers(IReadOnlyList<EntityAnswer> Items) : IWire, IDeadLetterSuppression;

/// <summary>One answer; exactly one of the last three is there.</summary>
/// <param name="Number">Of the call or question.</param>
/// <param name="Reply">To a call.</param>
/// <param name="Standing">To a question.</param>
/// <param name="Failure">Why there is none of them.</param>
internal readonly record struct EntityAnswer(long Number, RoomReply? Reply, RoomStanding? Standing = null, EntityFailure? Failure = null);

/// <summary>Why a room did not answer.</summary>
internal sealed record EntityFailure(HostFailure Kind, string Text);

/// <summary>Committed events of a room without a gap, at least one.</summary>
internal sealed record EntityEvents(string Room, IReadOnlyList<RoomItem> Items) : IWire, IDeadLetterSuppression
{
    /// <summary>Kept from the mail to the first node, for the others.</summary>
    public Wire.RoomNews? Encoded { get; set; }
}

/// <summary>A row of a room's journal; its place there is its sequence.</summary>
/// <param name="Event">What happened.</param>
/// <param name="AtUnixMs">When the owner decided it.</param>
/// <param name="Command">Whose repeat it answers; default for none.</param>
/// <param name="Members">Members after it; null in rows of the former engine.</param>
internal sealed record StoredEvent(RoomEvent Event, long AtUnixMs, CommandId Command, int? Members) : IWire, IFollowsOn, IWritesBeside
{
    /// <summary>How many messages there were up to it, by which unread ones are counted; null in rows of which that is not known.</summary>
    public long? Messages { get; init; }

    /// <inheritdoc cref="RoomCommand.Mark" />
    public uint Mark { get; init; }

    /// <summary>Whose own list of rooms changes by it. Not kept.</summary>
    public IReadOnlyList<MemberChange> Changes { get; init; } = [];

    /// <summary>Files of which nobody knows any more by it. Not kept.</summary>
    public IReadOnlyList<RoomFile> Dropped { get; init; } = [];

    /// <inheritdoc />
    public IReadOnlyList<StoreStatement> Beside { get; init; } = [];

    /// <summary>As those who follow the room see it.</summary>
    public RoomItem ToItem(long seq) => new(seq, Event, AtUnixMs) { MembersAfter = Members };
}

/// <summary>A room as a snapshot keeps it.</summary>
/// <param name="CreatedBy">Who made it; null: nobody has.</param>
/// <param name="Members">In the order of their joins.</param>
/// <param name="Clients">Their commands whose repeat is known, the longest idle first.</param>
/// <param name="State">What its kind of room holds beside the members.</param>
internal sealed record RoomSnapshot(
    string? CreatedBy, IReadOnlyList<RoomMember> Members, IReadOnlyList<ClientCommands> Clients, IRoomState? State = null) : IWire, IReplacesOlder
{
    /// <summary>Of a chat room.</summary>
    public RoomCharter Charter { get; init; } = RoomCharter.None;

    /// <inheritdoc cref="StoredEvent.Messages" />
    public long Messages { get; init; }
}

/// <summary>Ends a room once all that it writes is written. Never a poison pill: that overtakes what waits.</summary>
internal sealed class StopEntity : INoSerializationVerificationNeeded, IDeadLetterSuppression
{
    public static readonly StopEntity Instance = new();
}

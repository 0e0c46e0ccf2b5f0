using ActorCluster.ChatRooms;

[assembly: ActorCluster.Rooms.RoomCodec<ActorCluster.Rooms.CreateCodec>]

namespace ActorCluster.Rooms;

/// <summary>Creates the room, with the user as its first member.</summary>
internal sealed record CreateCommand(string User) : RoomCommand(User)
{
    /// <inheritdoc cref="JoinCommand.IsAttended" />
    public bool IsAttended { get; init; }

    /// <summary>The room's display name; empty for its name.</summary>
    public string Title { get; init; } = "";

    public string Topic { get; init; } = "";

    public override uint Mark => MarkOf("create");

    public override int TextLength => Title.Length + Topic.Length;

    public override CommandIntent? Intent => CommandIntent.Create;

    public override Rejection? Validate(RoomKind kind) => Rejection.UnlessLine(Title, "title") ?? Rejection.UnlessLine(Topic, "topic");
}

/// <summary>The room exists, with its first member.</summary>
internal sealed record CreatedEvent(string User) : RoomEvent(User)
{
    /// <inheritdoc cref="JoinCommand.IsAttended" />
    public bool IsAttended { get; init; }

    /// <summary>The user is its owner. Rooms of the former engine have none.</summary>
    public bool IsOwned { get; init; }

    public string Title { get; init; } = "";

    public string Topic { get; init; } = "";

    public override string Kind => "created";

    public override int TextLength => Title.Length + Topic.Length;

    public override RoomEntry Describe(RoomEntry entry) => entry with { Kind = RoomEntryKind.Created };
}

internal sealed class CreateCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<CreateCommand>(
            0, "Create",
            create => new() { Attended = create.IsAttended, Title = create.Title, Topic = create.Topic },
            wire => new(wire.User) { IsAttended = wire.Attended, Title = wire.Title, Topic = wire.Topic });
        codecs.Event<CreatedEvent>(
            "room.created.v1",
            created => new() { Attended = created.IsAttended, Owned = created.IsOwned, Title = created.Title, Topic = created.Topic },
            wire => new(wire.User) { IsAttended = wire.Attended, IsOwned = wire.Owned, Title = wire.Title, Topic = wire.Topic });
    }
}

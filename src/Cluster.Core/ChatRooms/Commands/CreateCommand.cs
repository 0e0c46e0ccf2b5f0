[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.CreateCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Creates the room, with the user as its first member.</summary>
internal sealed record CreateCommand(string User) : RoomCommand(User)
{
    /// <inheritdoc cref="JoinCommand.IsAttended" />
    public bool IsAttended { get; init; }

    /// <summary>The room's display title; empty to show its name.</summary>
    public string Title { get; init; } = "";

    public string Topic { get; init; } = "";

    /// <summary>The application's name for the meaning of <see cref="Data"/>; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's data as compact JSON (see <see cref="CustomData"/>); empty for none.</summary>
    public string Data { get; init; } = "";

    /// <inheritdoc cref="JoinCommand.Device" />
    public ulong Device { get; init; }

    /// <inheritdoc cref="IRoomRules.SharesHistory" />
    public bool SharesHistory { get; init; }

    /// <inheritdoc cref="CreatedEvent.IsByServer" />
    public bool IsByServer { get; init; }

    public override uint ContentFingerprint => ComputeFingerprint("create");

    public override int TextLength => Title.Length + Topic.Length + Type.Length + Data.Length;

    public override RoomEffects Effects => RoomEffects.Create | RoomEffects.Read;

    public override Rejection? Validate(RoomKind kind) =>
        Rejection.ValidateLine(Title, "title")
        ?? Rejection.ValidateLine(Topic, "topic")
        ?? CustomData.Validate(Type, Data)
        ?? (
            SharesHistory && kind != RoomKind.Private
                ? Rejection.Invalid("room", "Only a private room can be created with shared history.")
                : null
        )
        ?? (
            kind == RoomKind.Direct && Title.Length + Topic.Length > 0
                ? Rejection.Invalid("title", "A direct conversation cannot have a title or a topic.")
                : null
        )
        ?? ValidateDataAllowed(kind);

    private Rejection? ValidateDataAllowed(RoomKind kind) =>
        RoomTraits.Of(kind) is { HasPlainMessages: true } plain && Type.Length + Data.Length > 0
            ? Rejection.Invalid("data", $"A {plain.Noun} cannot have a type or data; only its messages can.")
            : null;
}

/// <summary>The room was created, with the user as its first member.</summary>
internal sealed record CreatedEvent(string User) : RoomEvent(User)
{
    /// <inheritdoc cref="JoinCommand.IsAttended" />
    public bool IsAttended { get; init; }

    /// <summary>Whether the user is the room's owner. A room may also have no owner from the start.</summary>
    public bool IsOwned { get; init; }

    public string Title { get; init; } = "";

    public string Topic { get; init; } = "";

    /// <summary>The application's name for the meaning of <see cref="Data"/>; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's data as compact JSON (see <see cref="CustomData"/>); empty for none.</summary>
    public string Data { get; init; } = "";

    /// <inheritdoc cref="JoinCommand.Device" />
    public ulong Device { get; init; }

    /// <inheritdoc cref="JoinedEvent.IsAdmin" />
    public bool IsAdmin { get; init; }

    /// <inheritdoc cref="IRoomRules.SharesHistory" />
    public bool SharesHistory { get; init; }

    /// <summary>Whether the application's own code makes the chat room, and not a client.</summary>
    public bool IsByServer { get; init; }

    public override string Kind => "created";

    public override int TextLength => Title.Length + Topic.Length + Type.Length + Data.Length;

    public override EventFacts Describe() =>
        new(RoomEntryKind.Created)
        {
            Title = Title,
            Text = Topic.Length > 0 ? Topic : null,
            OwnFields = SharesHistory ? json => json.WriteBoolean("sharedHistory", true) : null,
            Type = Type,
            Data = Data,
        };
}

internal sealed class CreateCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<CreateCommand>(
            0,
            "Create",
            create =>
                new()
                {
                    Attended = create.IsAttended,
                    Title = create.Title,
                    Topic = create.Topic,
                    Type = create.Type,
                    Data = create.Data,
                    Device = create.Device,
                    Off = create.SharesHistory,
                    ByServer = create.IsByServer,
                },
            wire =>
                new(wire.User)
                {
                    IsAttended = wire.Attended,
                    Title = wire.Title,
                    Topic = wire.Topic,
                    Type = wire.Type,
                    Data = wire.Data,
                    Device = wire.Device,
                    SharesHistory = wire.Off,
                    IsByServer = wire.ByServer,
                }
        );
        codecs.Look<CreatedEvent>(webhook: "room.created");
        codecs.Event<CreatedEvent>(
            "room.created.v1",
            created =>
                new()
                {
                    Attended = created.IsAttended,
                    Owned = created.IsOwned,
                    Title = created.Title,
                    Topic = created.Topic,
                    Type = created.Type,
                    Data = created.Data,
                    Device = created.Device,
                    Admin = created.IsAdmin,
                    SharesHistory = created.SharesHistory,
                    ByServer = created.IsByServer,
                },
            wire =>
                new(wire.User)
                {
                    IsAttended = wire.Attended,
                    IsOwned = wire.Owned,
                    Title = wire.Title,
                    Topic = wire.Topic,
                    Type = wire.Type,
                    Data = wire.Data,
                    Device = wire.Device,
                    IsAdmin = wire.Admin,
                    SharesHistory = wire.SharesHistory,
                    IsByServer = wire.ByServer,
                }
        );
    }
}

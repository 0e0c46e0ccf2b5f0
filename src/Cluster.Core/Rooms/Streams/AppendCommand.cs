using ActorCluster.ChatRooms;

[assembly: ActorCluster.Rooms.RoomCodec<ActorCluster.Rooms.StreamCodec>]

namespace ActorCluster.Rooms;

/// <summary>Adds a piece to the user's open message. It has no event, and its version makes a retry harmless.</summary>
internal sealed record AppendCommand(string User, long Of, Piece Piece) : RoomCommand(User)
{
    /// <summary>The reply waits until the text so far is in the database.</summary>
    public bool IsStored { get; init; }

    public override uint Mark => MarkOf("append", number: Of);

    public override int TextLength => Piece.Text.Length;

    public override RoomEffects Effects => RoomEffects.Speak;
}

/// <summary>Ends an open message with its text so far. The room itself does so as the empty user.</summary>
internal sealed record EndStreamCommand(string User, long Of, StreamState How) : ChangeCommand(User, Of)
{
    /// <summary>From the writer: the version of its last piece.</summary>
    public long Version { get; init; }

    /// <summary>The room's actor looks it up.</summary>
    public Draft Draft { get; init; } = Draft.Empty;

    /// <summary>The author of the message that it replies to, which is looked up too; null for none.</summary>
    public string? Asker { get; init; }

    public override uint Mark => MarkOf("end", How.ToString(), number: Of);

    public override RoomEffects Effects => RoomEffects.Speak;
}

internal sealed class StreamCodec : IRoomCodec
{
    public const string Capability = "actorcluster:streams";

    public void Register(RoomCodecs codecs)
    {
        codecs.Command<AppendCommand>(
            13,
            "Append",
            append =>
                new()
                {
                    Of = append.Of,
                    Version = append.Piece.Version,
                    Keep = append.Piece.Keep,
                    Text = append.Piece.Text,
                    Stored = append.IsStored,
                },
            wire => new(wire.User, wire.Of, new Piece(wire.Version, wire.Keep, wire.Text)) { IsStored = wire.Stored },
            Capability
        );
        codecs.Command<EndStreamCommand>(
            14,
            "EndStream",
            end =>
                new()
                {
                    Of = end.Of,
                    Stream = (int)end.How,
                    Version = end.Version,
                },
            wire => new(wire.User, wire.Of, (StreamState)wire.Stream) { Version = wire.Version },
            Capability
        );
    }
}

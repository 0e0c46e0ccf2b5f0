[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.StreamCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>
/// Adds a piece to the user's open message, which is a message that is being streamed. It produces no event, and the
/// piece's version makes a retry harmless.
/// </summary>
internal sealed record AppendCommand(string User, long MessageSeq, Piece Piece) : RoomCommand(User)
{
    /// <summary>Whether the reply waits until the text so far is stored in the database.</summary>
    public bool WaitsUntilStored { get; init; }

    public override uint ContentFingerprint => ComputeFingerprint("append", Piece.Text, number: MessageSeq);

    public override int TextLength => Piece.Text.Length;

    public override RoomEffects Effects => RoomEffects.Speak;
}

/// <summary>
/// Ends a message that is being streamed, with its text so far. <c>How</c> is its final state. The user is empty if the
/// room itself ends the message.
/// </summary>
internal sealed record EndStreamCommand(string User, long MessageSeq, StreamState How) : ChangeCommand(User, MessageSeq)
{
    /// <summary>If the writer sends the command: the version of its last piece.</summary>
    public long Version { get; init; }

    /// <summary>The text so far, which the room's actor looks up.</summary>
    public Draft Draft { get; init; } = Draft.Empty;

    /// <summary>
    /// The author of the message that the streamed message replies to; null for none. This user may stop the stream, so
    /// the room's actor looks them up for a stop command.
    /// </summary>
    public string? RepliedToUser { get; init; }

    public override uint ContentFingerprint => ComputeFingerprint("end", How.ToString(), number: MessageSeq);

    public override RoomEffects Effects => RoomEffects.Speak;
}

internal sealed class StreamCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<AppendCommand>(
            13,
            "Append",
            append =>
                new()
                {
                    TargetSeq = append.MessageSeq,
                    Version = append.Piece.Version,
                    Keep = append.Piece.Keep,
                    Text = append.Piece.Text,
                    Stored = append.WaitsUntilStored,
                },
            wire =>
                new(wire.User, wire.TargetSeq, new Piece(wire.Version, wire.Keep, wire.Text))
                {
                    WaitsUntilStored = wire.Stored,
                }
        );
        codecs.Command<EndStreamCommand>(
            14,
            "EndStream",
            end =>
                new()
                {
                    TargetSeq = end.MessageSeq,
                    Stream = (int)end.How,
                    Version = end.Version,
                },
            wire => new(wire.User, wire.TargetSeq, (StreamState)wire.Stream) { Version = wire.Version }
        );
    }
}

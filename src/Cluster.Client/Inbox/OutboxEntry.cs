using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorCluster.Client;

/// <summary>A message for <see cref="ClientOutbox.SendAsync"/>.</summary>
/// <param name="Room">The room's address.</param>
/// <param name="Text">The text.</param>
public sealed record OutboxMessage(string Room, string Text)
{
    /// <summary>The first message of its thread; null for none.</summary>
    public long? Reply { get; init; }

    /// <summary>The message in that thread that it answers; null for none.</summary>
    public long? Answers { get; init; }

    /// <summary>The application's name for the meaning of <see cref="Data"/>.</summary>
    public string? Type { get; init; }

    /// <summary>The application's JSON value.</summary>
    public JsonElement? Data { get; init; }

    /// <summary>The ids of files that were uploaded to the room. An upload expires after 23 hours.</summary>
    public IReadOnlyList<string>? Files { get; init; }

    /// <summary>
    /// The sequence number of the newest item that the user has seen in the room. With it, the message never reaches
    /// the successor of a deleted room. If the client streams the room, the default is its cursor.
    /// </summary>
    public long? SeenSeq { get; init; }

    /// <summary>
    /// The time of that item. With it, the message is rejected if a restore has lost its private room, or the message
    /// that it answers.
    /// </summary>
    /// <remarks>
    /// A room that was created after this time rejects the message with <c>NotInRoom</c>. If the outbox knows no item,
    /// a message that has waited for over 3 s gives the time of its writing, by the device's clock.
    /// </remarks>
    public DateTimeOffset? SeenAt { get; init; }

    internal CommandFields Fields =>
        new()
        {
            Text = Text,
            Reply = Reply,
            Answers = Answers,
            Type = Type,
            Data = Data,
            Files = Files,
        };
}

/// <summary>A message that the server has not acknowledged.</summary>
/// <param name="Key">Its idempotency key.</param>
/// <param name="Message">The message.</param>
/// <param name="At">When it was sent or retried.</param>
public sealed record OutboxEntry(Guid Key, OutboxMessage Message, DateTimeOffset At)
{
    /// <summary>
    /// Null while the message waits. Otherwise one of <see cref="ErrorCodes"/>, and the user must retry or discard it.
    /// With <see cref="ErrorCodes.ClientReset"/> and <see cref="ErrorCodes.Outdated"/>, it may have arrived.
    /// </summary>
    public string? Code { get; init; }

    /// <summary>The explanation of <see cref="Code"/>, in English.</summary>
    public string? Reason { get; init; }

    /// <summary>Null before the first attempt; then whether the server would recognize a repeat.</summary>
    public bool? IsRepeatable { get; init; }

    /// <summary>The client's cursor when the message was written.</summary>
    [JsonInclude]
    internal SeenPosition? Cursor { get; init; }

    /// <param name="hasWaited">Only then does this machine's clock count, because it may be wrong.</param>
    internal CommandFields FieldsFor(bool hasWaited)
    {
        var givenAt = Message.SeenAt?.ToUnixTimeMilliseconds();
        var given = (Message.SeenSeq, givenAt) is ({ } seq, { } at) ? new SeenPosition(seq, at) : null;
        var item = Cursor is { At: > 0 } ? Cursor : given;
        var seenAt = givenAt ?? item?.At ?? (hasWaited ? At.ToUnixTimeMilliseconds() : null);
        return Message.Fields with
        {
            SeenSeq = Message.SeenSeq ?? Cursor?.SeqInRoom,
            SeenAt = RoomAddress.KindOf(Message.Room) == RoomKind.Private ? seenAt : null,
            AsOf = Message.Reply > 0 ? item : null,
        };
    }
}

using System.Text.Json;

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
    /// Any sequence number that the user has seen in the room. With it, the message never reaches the successor of
    /// a deleted room.
    /// </summary>
    public long? SeenSeq { get; init; }

    /// <summary>
    /// The time of any item that the user has seen in a private room. With it, the message never reaches the successor
    /// of a room that a restore has lost. The default is the time of the last item that the client has delivered.
    /// </summary>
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
            SeenSeq = SeenSeq,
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
}

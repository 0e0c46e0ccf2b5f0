using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>What a streamed message has beside its text.</summary>
public sealed record StreamOptions
{
    /// <summary>The sequence number of the message that it replies to, whose author may stop it; 0 for none.</summary>
    public long ReplyTo { get; init; }

    /// <inheritdoc cref="ChatMessage.Type" />
    public string Type { get; init; } = "";

    /// <inheritdoc cref="ChatMessage.Data" />
    public JsonElement? Data { get; init; }

    /// <summary>An idempotency key. A second call with it makes no second message.</summary>
    public Guid? Once { get; init; }

    /// <summary>
    /// With <see cref="Once"/>: the number of a job's attempt, from 1. A later attempt takes the open message over and replaces its
    /// text. For that, a cancelled call leaves the message open for 30 s. 0, the default, is for a writer without attempts.
    /// </summary>
    public int Attempt { get; init; }
}

/// <summary>How a streamed message has ended.</summary>
/// <param name="Seq">Its sequence number; 0 if the room has rejected it from the beginning.</param>
/// <param name="State">
/// <see cref="StreamState.None"/> if it was rejected or deleted, and <see cref="StreamState.Open"/> if a later attempt has taken it over.
/// </param>
/// <param name="Text">What readers see.</param>
public sealed record StreamResult(long Seq, StreamState State, string Text)
{
    /// <summary>Why the room or a filter took no more text; <see cref="RoomRefusal.None"/> if all was taken.</summary>
    public RoomRefusal Refusal { get; init; }
}

using System.Text.Json;
using ActorCluster.Hosting;

namespace ActorCluster.ChatRooms;

/// <summary>The options of a streamed message, for <see cref="IChatRooms.StreamAsync"/>.</summary>
public sealed record StreamOptions
{
    /// <summary>
    /// The sequence number of the message that this one replies to, whose author may stop the stream; 0 (the default)
    /// for none.
    /// </summary>
    public long ReplyTo { get; init; }

    /// <summary>
    /// The message that this one answers within the thread of <see cref="ReplyTo"/>; 0 (the default) for none. If it is
    /// set, its author may stop the stream instead.
    /// </summary>
    public long Answers { get; init; }

    /// <inheritdoc cref="ChatMessage.Type" />
    public string Type { get; init; } = "";

    /// <inheritdoc cref="ChatMessage.Data" />
    public JsonElement? Data { get; init; }

    /// <summary>
    /// The idempotency key; null (the default) for none. A second call with the same key creates no second message.
    /// </summary>
    public Guid? Once { get; init; }

    /// <summary>
    /// For a writer that is retried, such as a background job: the number of this attempt, counted from 1. It requires
    /// <see cref="Once"/>. Leave it 0 (the default) if the writer is not retried. A later attempt takes over the open
    /// message and replaces its text. To allow that, a cancelled attempt leaves the message open for 30 seconds.
    /// </summary>
    public int Attempt { get; init; }

    /// <summary>Gets the message's sequence number, before the first piece is read.</summary>
    internal Action<long>? Opened { get; init; }
}

/// <summary>How a streamed message has ended.</summary>
/// <param name="Seq">The message's sequence number; 0 if the room rejected it at the start.</param>
/// <param name="State">
/// The final state. It is <see cref="StreamState.None"/> if the message was rejected or deleted, and
/// <see cref="StreamState.Open"/> if a later attempt has taken it over.
/// </param>
/// <param name="Text">The text that readers see.</param>
public sealed record StreamResult(long Seq, StreamState State, string Text)
{
    /// <summary>
    /// The reason why the room or a filter rejected further text; <see cref="RoomRefusal.None"/> if all text was
    /// accepted.
    /// </summary>
    public RoomRefusal Refusal { get; init; }

    /// <summary>Returns this reply, unless it is a rejection.</summary>
    /// <exception cref="RejectedException">It is a rejection.</exception>
    public StreamResult ThrowIfRejected() =>
        Refusal == RoomRefusal.None ? this : throw new RejectedException($"{Refusal}");
}

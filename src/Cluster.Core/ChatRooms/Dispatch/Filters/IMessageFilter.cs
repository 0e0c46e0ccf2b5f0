using System.Security.Claims;
using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Inspects every message and edit before it is stored, and can rewrite or reject it. Register it as a singleton or
/// scoped service on every node. Several filters run in the order of their registration, and each receives the result
/// of the previous one.
/// </summary>
/// <remarks>
/// A filter runs on the sender's node, before the room checks the membership, and again if the command is retried. The
/// message is rejected if a filter throws, or if all filters together take longer than
/// <c>Cluster:Limits:FilterTimeout</c> (2 seconds by default).
/// </remarks>
public interface IMessageFilter
{
    /// <summary>Decides whether to pass, rewrite or reject one message.</summary>
    /// <param name="message">The message or edit.</param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel);
}

/// <summary>A message or an edit that is not stored yet.</summary>
/// <param name="Room">
/// The chat room, in the form that <see cref="IChatRooms"/> takes, or a conference. Use <see cref="RoomName"/> to tell
/// them apart.
/// </param>
/// <param name="User">The sender's id; empty for a system message.</param>
/// <param name="Text">The text.</param>
public sealed record OutgoingMessage(string Room, string User, string Text)
{
    /// <summary>
    /// The signed-in caller; null if your own code sends it, through <see cref="IChatRooms"/> or <c>IConferences</c>.
    /// </summary>
    public ClaimsPrincipal? Principal { get; init; }

    /// <summary>The sequence number of the message that is edited; 0 for a new message.</summary>
    public long EditOf { get; init; }

    /// <summary>
    /// Whether the message is streamed, in which case <see cref="Text"/> is the whole text so far. The filter is called
    /// again as the text grows, with <see cref="EditOf"/> set.
    /// </summary>
    /// <remarks>
    /// If a filter rewrites the growing text to more than 32,000 UTF-16 code units, a client gets <c>TextTooLong</c>,
    /// and a message of server code ends as interrupted.
    /// </remarks>
    public bool IsPartial { get; init; }

    /// <summary>The application's type of the message, which an edit cannot change; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>
    /// The application's JSON value on the message; null if there is none, or if an edit leaves it unchanged.
    /// </summary>
    public JsonElement? Data { get; init; }

    /// <summary>The number of attached files.</summary>
    public int Files { get; init; }

    /// <summary>
    /// The attached files, with their names, types and sizes. If the command is a retry, the list omits files that an
    /// earlier attempt has already attached. It also omits a file that the sender cannot attach, in which case the room
    /// rejects the message.
    /// </summary>
    public IReadOnlyList<MessageFile> Attachments { get; init; } = ValueList<MessageFile>.Empty;
}

/// <summary>The decision of an <see cref="IMessageFilter"/>: pass, rewrite or reject.</summary>
public sealed class FilterResult
{
    private FilterResult() { }

    /// <summary>Lets the message pass unchanged.</summary>
    public static FilterResult Pass { get; } = new();

    /// <summary>The new text; null unless the message is rewritten.</summary>
    public string? Text { get; private init; }

    /// <summary>The new data; null if the data is unchanged.</summary>
    public JsonElement? Data { get; private init; }

    /// <summary>The reason for the rejection; null if the message is not rejected.</summary>
    public string? Reason { get; private init; }

    /// <summary>
    /// Replaces the text, and the data unless <paramref name="data"/> is null. The sender sees the rewritten message,
    /// as all other users do.
    /// </summary>
    public static FilterResult Rewrite(string text, JsonElement? data = null)
    {
        ArgumentNullException.ThrowIfNull(text);
        return new() { Text = text, Data = data?.Clone() };
    }

    /// <summary>Rejects the message. The sender gets the first 1,000 Unicode code points of the reason.</summary>
    public static FilterResult Reject(string reason)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(reason);
        return new() { Reason = string.Concat(reason.EnumerateRunes().Take(1_000)) };
    }
}

using System.Security.Claims;
using System.Text.Json;
using ActorCluster.Rooms;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Sees every message and edit before it is stored. Register it as a singleton or scoped service on every node. Several filters
/// run in the order of their registration, and each sees what the one before it returned.
/// </summary>
/// <remarks>
/// It runs on the sender's node, before the room checks the membership, and again if the command is retried. If it throws, or if
/// the filters together take longer than <c>Cluster:Limits:FilterTimeout</c>, the message is rejected.
/// </remarks>
public interface IMessageFilter
{
    /// <summary>Decides about one message.</summary>
    /// <param name="message">The message or edit.</param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel);
}

/// <summary>A message or an edit that is not stored yet.</summary>
/// <param name="Room">The room, as <see cref="IChatRooms"/> takes it, or a conference; <see cref="RoomName"/> tells which.</param>
/// <param name="User">The sender's id; empty for a system message.</param>
/// <param name="Text">The text.</param>
public sealed record OutgoingMessage(string Room, string User, string Text)
{
    /// <summary>The signed-in caller; null if your own code sends it, through <see cref="IChatRooms"/> or <c>IConferences</c>.</summary>
    public ClaimsPrincipal? Principal { get; init; }

    /// <summary>The sequence number of the message that is edited; 0 for a new message.</summary>
    public long EditOf { get; init; }

    /// <summary>
    /// The message is streamed, and the text is all that it has so far. The filter is called again for each piece, with
    /// <see cref="EditOf"/>.
    /// </summary>
    public bool IsPartial { get; init; }

    /// <summary>The message's type, which an edit cannot change.</summary>
    public string Type { get; init; } = "";

    /// <summary>The data; null if there is none, or if an edit keeps it.</summary>
    public JsonElement? Data { get; init; }

    /// <summary>The number of attached files.</summary>
    public int Files { get; init; }

    /// <summary>
    /// The attached files, with their names, types and sizes. It lacks a file that the sender cannot attach, for which the room then
    /// rejects the message, or that an earlier attempt has attached.
    /// </summary>
    public IReadOnlyList<MessageFile> Attachments { get; init; } = ValueList<MessageFile>.Empty;
}

/// <summary>What a filter has decided.</summary>
public sealed class FilterResult
{
    private FilterResult() { }

    /// <summary>Lets the message pass unchanged.</summary>
    public static FilterResult Pass { get; } = new();

    /// <summary>The new text; null unless the message is rewritten.</summary>
    public string? Text { get; private init; }

    /// <summary>The new data; null if it stays.</summary>
    public JsonElement? Data { get; private init; }

    /// <summary>Why the message is rejected; null if it is not.</summary>
    public string? Reason { get; private init; }

    /// <summary>Stores another text, and other data if that is given. The sender sees the result like everybody else.</summary>
    public static FilterResult Rewrite(string text, JsonElement? data = null)
    {
        ArgumentNullException.ThrowIfNull(text);
        return new() { Text = text, Data = data?.Clone() };
    }

    /// <summary>Rejects the message. The sender gets the first 1,000 characters of the reason.</summary>
    public static FilterResult Reject(string reason)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(reason);
        return new() { Reason = string.Concat(reason.EnumerateRunes().Take(1_000)) };
    }
}

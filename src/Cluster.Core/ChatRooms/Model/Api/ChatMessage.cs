using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>A message to send.</summary>
/// <param name="Text">
/// At most 8,000 UTF-16 code units. Clients that do not know the message's type show this text.
/// </param>
public sealed record ChatMessage(string Text)
{
    /// <summary>The sequence number of the first message of its thread; 0 for none.</summary>
    public long ReplyTo { get; init; }

    /// <summary>
    /// The sequence number of the message within the thread that this one answers; 0 if it replies to the thread as a
    /// whole.
    /// </summary>
    public long Answers { get; init; }

    /// <summary>
    /// The application's name for the meaning of <see cref="Data"/>, at most 64 UTF-16 code units; empty for none.
    /// </summary>
    public string Type { get; init; } = "";

    /// <summary>Your JSON value: at most 8,192 bytes without white space, nested at most 16 levels deep.</summary>
    public JsonElement? Data { get; init; }

    /// <summary>Up to ten files that the same user has uploaded to the same room.</summary>
    public IReadOnlyList<MessageFile> Files { get; init; } = [];

    internal SayCommand ToCommand(string user)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(ReplyTo);
        return new SayCommand(user, Text)
        {
            Reply = ReplyTo,
            Answers = Answers,
            Type = Type,
            Data = CustomData.TextOf(Data),
            Files = [.. Files.Select(file => file.Id)],
        };
    }
}

/// <summary>A file of a message.</summary>
/// <param name="Id">Identifies the file within its room.</param>
/// <param name="Name">Its name, without a path.</param>
/// <param name="ContentType">Its media type, as detected from the content.</param>
/// <param name="Bytes">Its length.</param>
public sealed record MessageFile(string Id, string Name, string ContentType, long Bytes)
{
    /// <summary>
    /// The id of the small picture that clients show in its place; null for none. The sender has made it, so code that
    /// checks pictures must open this one too.
    /// </summary>
    public string? ThumbnailId { get; init; }

    internal static MessageFile Of(RoomFile file) =>
        new(file.Id, file.Name, file.Type, file.Bytes) { ThumbnailId = file.Thumbnail?.Id };
}

/// <summary>An emoji under a message.</summary>
/// <param name="Emoji">The emoji.</param>
/// <param name="Users">The users who added it, the earliest first.</param>
public sealed record MessageReaction(string Emoji, IReadOnlyList<string> Users);

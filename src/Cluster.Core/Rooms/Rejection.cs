namespace ActorCluster.Rooms;

/// <summary>Why a request was not carried out.</summary>
/// <param name="Code">An error code of docs/client-protocol.md.</param>
/// <param name="Message">The cause and the fix, for people.</param>
internal sealed record Rejection(string Code, string Message)
{
    public const string BadCommand = "BadCommand";

    /// <summary>The argument that is wrong, as the in-process API names it; null if the request was well formed.</summary>
    public string? Parameter { get; init; }

    /// <summary>That argument is a number or an enumeration value outside its range.</summary>
    public bool IsOutOfRange { get; init; }

    /// <summary>The same request may succeed after this many milliseconds; null if it is final.</summary>
    public int? RetryAfterMs { get; init; }

    /// <inheritdoc cref="ChatRooms.RoomReply.Starts" />
    public DateTimeOffset? Starts { get; init; }

    public static Rejection Invalid(string parameter, string message) =>
        new(BadCommand, message) { Parameter = parameter };

    public static Rejection OutOfRange(string parameter, string message) =>
        Invalid(parameter, message) with
        {
            IsOutOfRange = true,
        };

    /// <summary>For a title, topic or status: databases take no control characters.</summary>
    public static Rejection? UnlessLine(string text, string parameter) =>
        UnlessText(text, parameter)
        ?? (
            ChatNames.IsLine(text)
                ? null
                : Invalid(parameter, $"The {parameter} has a control character; give one without.")
        );

    /// <summary>For the position of a page: PostgreSQL takes no U+0000 in a text.</summary>
    public static Rejection? UnlessCursor(string cursor, string parameter) =>
        UnlessText(cursor, parameter) is { } invalid ? invalid
        : cursor.Contains('\0', StringComparison.Ordinal)
            ? Invalid(parameter, $"{parameter} has U+0000; give what the last page ended with.")
        : null;

    /// <summary>For a message. The room decides how long it may be.</summary>
    public static Rejection? UnlessText(string text, string parameter)
    {
        ArgumentNullException.ThrowIfNull(text, parameter);
        return ChatNames.HasHalfPair(text)
            ? Invalid(
                parameter,
                $"The {parameter} has half a surrogate pair, which is no character; split text only between characters."
            )
            : null;
    }
}

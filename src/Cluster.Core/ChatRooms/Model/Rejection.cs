namespace ActorCluster.ChatRooms;

/// <summary>The reason why a request was rejected.</summary>
/// <param name="Code">An error code of docs/reference/errors.md.</param>
/// <param name="Message">The cause and the fix, in human-readable form.</param>
internal sealed record Rejection(string Code, string Message)
{
    public const string BadCommand = "BadCommand";

    /// <summary>
    /// The argument that is wrong, as the in-process API names it; null if the request was well formed.
    /// </summary>
    public string? Parameter { get; init; }

    /// <summary>Whether that argument is a number or an enumeration value outside its range.</summary>
    public bool IsOutOfRange { get; init; }

    /// <summary>The same request may succeed after this many milliseconds; null if the rejection is final.</summary>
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

    /// <summary>
    /// Validates a title, topic or status; null if it is valid. Control characters are rejected, because databases do
    /// not accept all of them.
    /// </summary>
    public static Rejection? ValidateLine(string text, string parameter)
    {
        if (ValidateText(text, parameter) is { } invalid)
            return invalid;
        return ChatNames.IsLine(text)
            ? null
            : Invalid(parameter, $"The {parameter} has a control character; remove it.");
    }

    /// <summary>
    /// Validates the cursor of a page; null if it is valid. PostgreSQL does not accept U+0000 in a text.
    /// </summary>
    public static Rejection? ValidateCursor(string cursor, string parameter)
    {
        if (ValidateText(cursor, parameter) is { } invalid)
            return invalid;
        return cursor.Contains('\0', StringComparison.Ordinal)
            ? Invalid(parameter, $"{parameter} contains U+0000; pass the cursor that the previous page returned.")
            : null;
    }

    /// <summary>Validates a message's text; null if it is valid. The room checks its length.</summary>
    public static Rejection? ValidateText(string text, string parameter)
    {
        ArgumentNullException.ThrowIfNull(text, parameter);
        return ChatNames.HasUnpairedSurrogate(text)
            ? Invalid(
                parameter,
                $"The {parameter} has half a surrogate pair; split a text only between whole characters."
            )
            : null;
    }
}

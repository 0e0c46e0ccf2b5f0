using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.Common;
using ActorCluster.Jobs;
using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>
/// Something that follows from a commit: a command to an entity, a job, or a message in a room. It is stored in that
/// commit, and then handed over once, in order for each sender and receiver.
/// </summary>
public sealed record Effect
{
    private const int RoomCharactersMax = 256;

    private static readonly JsonSerializerOptions s_dataOptions = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // Escapes would count against the room's limit.
        TypeInfoResolver = EffectJson.Default,
    };

    private Effect() { }

    /// <summary>
    /// The kind of the receiving entity, or of the job, in the case that you gave; null for a message. An effect that
    /// names a type has it once it is stored, as in an <see cref="EffectOutcome"/>.
    /// </summary>
    public string? Kind { get; private init; }

    /// <summary>The id of the receiving entity; null for other effects.</summary>
    public string? Id { get; private init; }

    /// <summary>The command for the receiving entity; null for other effects.</summary>
    public object? Command { get; private init; }

    /// <summary>The user for whom the command is sent; null for none.</summary>
    public string? User { get; private init; }

    /// <summary>The job's input; null for other effects.</summary>
    public string? Input { get; private init; }

    /// <summary>The message's room; null for other effects.</summary>
    public string? Room { get; private init; }

    /// <summary>The message's text; null for other effects.</summary>
    public string? Text { get; private init; }

    /// <summary>The application's name for the meaning of <see cref="Data"/>; empty for none.</summary>
    public string Type { get; private init; } = "";

    /// <summary>The message's custom data; null for none.</summary>
    public JsonElement? Data => DataJson is null ? null : JsonElement.Parse(DataJson);

    /// <summary>The data in one spelling, so that effects with equal data are equal.</summary>
    private string? DataJson { get; init; }

    /// <summary>The class of the job or of the rules that stands for <see cref="Kind"/>; null for none.</summary>
    internal Type? Target { get; private init; }

    /// <summary>The name under which <see cref="Kind"/> is registered.</summary>
    internal string? NormalKind => Kind?.ToLowerInvariant();

    /// <summary>The form that all spellings of <see cref="Room"/> share.</summary>
    internal string? NormalRoom => Room is null || Room.Any(char.IsControl) ? Room : NameForm.Normalize(Room);

    /// <summary>Sends a command to an entity.</summary>
    /// <param name="kind">The name under which <c>WithEntities</c> registered the receiver's kind.</param>
    /// <param name="id">The receiver's id.</param>
    /// <param name="command">One of that kind's commands.</param>
    /// <param name="user">The user whom the receiver sees as <see cref="CommandContext.User"/>; null for none.</param>
    /// <exception cref="ArgumentException">The kind, id or user is not a valid name.</exception>
    public static Effect Send(string kind, string id, object command, string? user = null)
    {
        EntityLimits.ValidateName(id, nameof(id));
        ArgumentNullException.ThrowIfNull(command);
        if (user is not null)
            EntityLimits.ValidateName(user, nameof(user));
        return new()
        {
            Kind = ValidKind(kind),
            Id = id,
            Command = command,
            User = user,
        };
    }

    /// <summary>Sends a command to an entity of the kind that <c>WithEntities</c> has registered on this node.</summary>
    /// <typeparam name="TRules">The class of that kind's rules.</typeparam>
    /// <inheritdoc cref="Send(string, string, object, string)" path="/*[not(self::summary or @name='kind')]" />
    public static Effect Send<TRules>(string id, object command, string? user = null) =>
        Send("type", id, command, user) with
        {
            Kind = null,
            Target = typeof(TRules),
        };

    /// <summary>Queues a job of the kind that <c>WithJob</c> has registered for a type.</summary>
    /// <typeparam name="TJob">The job. If this node lacks it, its kind is derived from the type's name.</typeparam>
    /// <inheritdoc cref="Job(string, string)" path="/*[not(self::summary or @name='kind')]" />
    public static Effect Job<TJob>(string input = "")
        where TJob : IJob => Job("type", input) with { Kind = null, Target = typeof(TJob) };

    /// <summary>Queues a job. Like any job, it is queued once, but may be attempted more than once.</summary>
    /// <param name="kind">The name under which <c>WithJob</c> registered the kind of job.</param>
    /// <param name="input">The job's input, 65,536 UTF-16 code units at most.</param>
    /// <exception cref="ArgumentException">
    /// The kind is not a valid name, or the input is too long or no text.
    /// </exception>
    public static Effect Job(string kind, string input = "")
    {
        ValidateText(input, nameof(input));
        return new() { Kind = ValidKind(kind), Input = input };
    }

    /// <summary>Posts a system message. The room rejects it if it is closed or does not exist.</summary>
    /// <param name="room">The room's name, as <c>IChatRooms</c> takes it.</param>
    /// <param name="text">The text. A room rejects more than 8,000 UTF-16 code units.</param>
    /// <param name="type">The application's name for the meaning of the data; empty for none.</param>
    /// <param name="data">A JSON value; null for none. A room rejects more than 8 KB; an emoji takes 12 bytes.</param>
    /// <exception cref="ArgumentException">
    /// The name is not one line of 1 to 256 UTF-16 code units, or the text or the data is not valid.
    /// </exception>
    public static Effect Post(string room, string text, string type = "", JsonElement? data = null)
    {
        ValidateText(room, nameof(room));
        if (room.Length is 0 or > RoomCharactersMax || room.Contains('\n', StringComparison.Ordinal))
            throw new ArgumentException("The room's name is empty, is too long or has a line break.", nameof(room));
        ValidateText(text, nameof(text));
        ValidateText(type, nameof(type));
        var json = data is { ValueKind: not (JsonValueKind.Undefined or JsonValueKind.Null) } given
            ? ValidJson(given)
            : null;
        ValidateText(json ?? "", nameof(data));
        return new()
        {
            Room = room,
            Text = text,
            Type = type,
            DataJson = json,
        };
    }

    /// <summary>Returns this effect with the name of its kind in place of a type.</summary>
    internal Effect Named(string kind) => this with { Kind = kind, Target = null };

    /// <summary>Returns a message's data without white space and needless escapes.</summary>
    internal static string ValidJson(JsonElement data)
    {
        try
        {
            return JsonSerializer.Serialize(data, s_dataOptions);
        }
        catch (Exception cause) when (cause is JsonException or InvalidOperationException)
        {
            throw new ArgumentException(
                $"The data cannot be stored: {cause.GetBaseException().Message}",
                nameof(data),
                cause
            );
        }
    }

    private static string ValidKind(string kind)
    {
        ArgumentNullException.ThrowIfNull(kind);
        var name = kind.Trim();
        return PlainName.IsValid(name.ToLowerInvariant())
            ? name
            : throw new ArgumentException($"The kind is not a valid name; {PlainName.FixHint}.", nameof(kind));
    }

    private static void ValidateText(string text, string parameter)
    {
        ArgumentNullException.ThrowIfNull(text, parameter);
        if (StoredText.Validate(text) is { } error)
            throw new ArgumentException($"The {parameter} {error}", parameter);
    }
}

/// <summary>How an effect has ended.</summary>
/// <remarks>
/// A failed job's rejection is its last error as <c>ExceptionType: message</c>, or a sentence for another cause such as
/// a timeout. A message's is the name of a <c>RoomRefusal</c>, a filter's reason, or a sentence about what is invalid;
/// a room that does not exist gives <c>NotInRoom</c>. If the command of a skipped effect cannot be read, it is a
/// <c>JsonElement</c>. A rejection from which no command comes is logged (event 2381 or 2382).
/// </remarks>
/// <param name="Effect">The effect, as it was stored.</param>
/// <param name="Rejection">
/// Null if the effect succeeded. Otherwise the reason of the entity or room that rejected it, the error of a failed
/// job, <c>Cancelled</c> for a cancelled job, <c>Deleted</c> for a deleted entity, or <c>Skipped</c> if an operator
/// skipped it.
/// </param>
public sealed record EffectOutcome(Effect Effect, string? Rejection = null)
{
    /// <summary>The events that the command caused in the receiving entity; otherwise empty.</summary>
    public IReadOnlyList<object> Events { get; init; } = [];

    /// <summary>The result of a job that succeeded; otherwise empty.</summary>
    public string Result { get; init; } = "";
}

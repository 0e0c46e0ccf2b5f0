using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorCluster.Entities;

/// <summary>An effect that is ready to be stored.</summary>
/// <param name="Receiver">The receiver's <see cref="EffectAddress"/>.</param>
/// <param name="Body">What the receiver gets.</param>
internal sealed record NewEffect(string Receiver, EffectBody Body)
{
    public EffectChain Chain { get; init; }
}

/// <summary>The stored content of an effect. The names of its properties are a stored format.</summary>
internal sealed record EffectBody
{
    public NamedJson? Command { get; init; }

    /// <summary>The command's C# type, if the sender's node lacked the kind that names it; otherwise null.</summary>
    public string? CommandType { get; init; }

    /// <summary>The receiver's kind as the sender spelled it, which its rules may match; null for lower case.</summary>
    public string? Kind { get; init; }

    /// <summary>A message's room as the sender spelled it.</summary>
    public string? Room { get; init; }

    public string? User { get; init; }

    /// <inheritdoc cref="JsonTurn.Owners" />
    public string[]? Owners { get; init; }

    /// <summary>A job's input, or a message's text.</summary>
    public string? Text { get; init; }

    public string? Type { get; init; }

    public JsonElement? Data { get; init; }

    /// <summary>The sender's <see cref="EntityKind.OutcomeBuild"/>.</summary>
    public string? OutcomeBuild { get; init; }

    /// <summary>
    /// The <c>traceparent</c> of the command or transaction that caused it; null if that was not traced.
    /// </summary>
    public string? Trace { get; init; }

    [JsonIgnore]
    public bool WantsOutcome => OutcomeBuild is not null;

    public static EffectBody Read(byte[] bytes) => JsonSerializer.Deserialize(bytes, EffectJson.Stored.EffectBody)!;

    /// <summary>Returns the command under the name that the receiver's kind has for it.</summary>
    public NamedJson CommandFor(JsonCodec commands) =>
        CommandType is not null && commands.NameOfType(CommandType) is { } name
            ? Command!.Value with
            {
                Name = name,
            }
            : Command!.Value;

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, EffectJson.Stored.EffectBody);
}

/// <summary>
/// The stored form of an <see cref="EffectOutcome"/>. The names of its properties are a stored format.
/// </summary>
internal sealed record StoredOutcome(
    string? Rejection = null,
    IReadOnlyList<NamedJson>? Events = null,
    string? Result = null
)
{
    public static readonly StoredOutcome Skipped = new("Skipped");

    /// <inheritdoc cref="JsonTurn.Owners" />
    public string[]? Owners { get; init; }

    public static StoredOutcome Read(byte[] bytes) =>
        JsonSerializer.Deserialize(bytes, EffectJson.Stored.StoredOutcome)!;

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, EffectJson.Stored.StoredOutcome);
}

/// <summary>
/// Identifies an effect's row to its receiver. The receiver's commit removes the row, and fails if it is gone. So an
/// effect cannot be applied twice, however late a duplicate arrives.
/// </summary>
/// <param name="Lane">The effect's lane; see <see cref="EffectAddress"/>.</param>
/// <param name="Number">Its place in the lane. Numbers are reused once a lane is empty.</param>
/// <param name="Id">Its id, which its outcome keeps.</param>
/// <param name="WantsOutcome">Whether the row becomes the outcome, instead of being deleted.</param>
/// <param name="Chain">The chain that the receiver's own effects continue.</param>
internal sealed record EffectClaim(string Lane, long Number, Guid Id, bool WantsOutcome, EffectChain Chain)
{
    public CommandId CommandId => CommandIds.Of(Id.ToByteArray(bigEndian: true));

    public int Size => FrameBudget.OfText(Lane.Length);
}

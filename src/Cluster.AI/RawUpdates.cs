using System.Text.Json;
using Microsoft.Extensions.AI;

namespace ActorCluster.AI;

/// <summary>
/// Reads what chat clients have only in their raw updates. This package references none of their types.
/// </summary>
internal static class RawUpdates
{
    /// <summary>Returns the reason of Anthropic's client, which reports some unfinished turns as <c>stop</c>.</summary>
    public static string? StopReasonOf(ChatResponseUpdate update) =>
        update is { FinishReason: not null, RawRepresentation: { } raw }
        && raw.GetType().GetProperty("Json")?.GetValue(raw) is JsonElement { ValueKind: JsonValueKind.Object } json
        && json.TryGetProperty("delta", out var delta)
        && delta.TryGetProperty("stop_reason", out var given)
        && given.ToString() is { Length: > 0 } reason
            ? reason
            : null;

    /// <summary>Returns the refusal that OpenAI's client for chat completions has streamed.</summary>
    public static string? RefusalOf(ChatResponseUpdate update) =>
        update.RawRepresentation is { } raw
        && raw.GetType().GetProperty("RefusalUpdate")?.GetValue(raw) is string { Length: > 0 } refusal
            ? refusal
            : null;

    /// <summary>
    /// Returns whether that client has made an empty update of an error. Only the update's JSON still has the error.
    /// </summary>
    public static bool HasError(ChatResponseUpdate update)
    {
        if (
            update is not { Text.Length: 0, RawRepresentation: { } raw }
            || raw.GetType().GetProperty("RefusalUpdate") is null
            || raw.GetType().GetInterface("IPersistableModel`1")?.GetMethod("Write") is not { } write
        )
            return false;
        var asJson = write.GetParameters()[0].ParameterType.GetProperty("Json")!.GetValue(null);
        return JsonElement.Parse($"{write.Invoke(raw, [asJson])}").TryGetProperty("error", out var error)
            && error.ValueKind != JsonValueKind.Null;
    }
}

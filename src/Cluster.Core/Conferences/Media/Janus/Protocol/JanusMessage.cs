using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>
/// A parsed reply or event from Janus. A field that is missing or has an unexpected type keeps its default.
/// </summary>
internal sealed record JanusMessage
{
    /// <summary>
    /// The message's type: <c>ack</c>, <c>success</c>, <c>error</c>, <c>event</c>, <c>hangup</c> or another.
    /// </summary>
    public required string Type { get; init; }

    public string Transaction { get; init; } = "";

    public long Session { get; init; }

    /// <summary>The id of the handle that the message concerns; 0 for none.</summary>
    public long Sender { get; init; }

    /// <summary>The plugin's payload, or the object with the id of a new session or handle.</summary>
    public JsonElement Data { get; init; }

    public string? Sdp { get; init; }

    /// <summary>The error code; 0 for none.</summary>
    public long Error { get; init; }

    public string Reason { get; init; } = "";

    /// <summary>Parses a message. Returns null if the JSON is invalid or is not a Janus message.</summary>
    public static JanusMessage? Read(ReadOnlyMemory<byte> json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            var root = document.RootElement;
            if (root.Text("janus") is not { Length: > 0 } type)
                return null;
            var data = root.Member("plugindata").Member("data");
            if (data.ValueKind == JsonValueKind.Undefined)
                data = root.Member("response");
            if (data.ValueKind == JsonValueKind.Undefined)
                data = root.Member("data");
            var error = root.Member("error");
            return new JanusMessage
            {
                Type = type,
                Transaction = root.Text("transaction") ?? "",
                Session = root.Number("session_id"),
                Sender = root.Number("sender"),
                Data = data.ValueKind == JsonValueKind.Undefined ? default : data.Clone(),
                Sdp = root.Member("jsep").Text("sdp"),
                Error = error.ValueKind == JsonValueKind.Object ? error.Number("code") : data.Number("error_code"),
                Reason = error.Text("reason") ?? data.Text("error") ?? root.Text("reason") ?? "",
            };
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

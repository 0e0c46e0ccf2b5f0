using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>One message of Janus, as far as we know its form. What is of another form is left at its default.</summary>
internal sealed record JanusMessage
{
    /// <summary><c>ack</c>, <c>success</c>, <c>error</c>, <c>event</c>, <c>hangup</c> and others.</summary>
    public required string Type { get; init; }

    public string Transaction { get; init; } = "";

    public long Session { get; init; }

    /// <summary>The handle that it is about.</summary>
    public long Sender { get; init; }

    /// <summary>What the plugin says, or the number of what was made.</summary>
    public JsonElement Data { get; init; }

    public string? Sdp { get; init; }

    /// <summary>0 for none.</summary>
    public long Error { get; init; }

    public string Reason { get; init; } = "";

    /// <summary>Null where it is no message at all.</summary>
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

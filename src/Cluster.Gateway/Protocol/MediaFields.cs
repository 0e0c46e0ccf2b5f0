using System.Text.Json;
using ActorCluster.Conferences;
using ActorCluster.Media;
using ActorCluster.Placement;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Reads what a client asks of its conference's media server, and writes what it gets.</summary>
internal static class MediaFields
{
    private const int ListMax = 1_024;

    /// <summary>The request of a command; null with the reason where it cannot be.</summary>
    public static MediaRequest? Parse(JsonElement root, string command, out string why)
    {
        why = "";
        switch (command)
        {
            case "publish" when Text(root, "sdp") is { } offer && List(root, "kinds", KindOf) is { } kinds:
                return new MediaRequest.Publish(offer, kinds);
            case "subscribe" when List(root, "streams", StreamOf) is { } streams:
                if (streams.Count(s => s.Kind != MediaKind.Audio) <= MediaUse.PicturesMax)
                    return new MediaRequest.Subscribe(streams) { Small = SmallOf(root.GetProperty("streams")) };
                why = $"a person receives at most {MediaUse.PicturesMax} pictures; choose among them.";
                return null;
            case "answer" when Text(root, "sdp") is { } answer:
                return new MediaRequest.Answer(answer);
            case "candidates"
                when Text(root, "way") is "send" or "receive"
                    && List(root, "candidates", c => c.ValueKind == JsonValueKind.String ? c.GetString() : null)
                        is { } found:
                return new MediaRequest.Candidates(
                    Text(root, "way") == "send" ? MediaWay.Sending : MediaWay.Receiving,
                    found
                );
            case "stop":
                return new MediaRequest.Stop();
        }
        why = command switch
        {
            "publish" =>
                "it needs the sdp of an offer, and as kinds what each of its sections is: audio, camera or screen.",
            "subscribe" => "it needs streams, a list of users and kinds.",
            "answer" => "it needs the sdp of an answer.",
            _ => "it needs a way, send or receive, and candidates, a list of texts.",
        };
        return null;
    }

    /// <summary>The fields of an ok.</summary>
    public static void Write(Utf8JsonWriter w, MediaReply reply)
    {
        if (reply.Sdp is not null)
            w.WriteString("sdp", reply.Sdp);
        if (reply.IsNew)
            w.WriteBoolean("new", true);
        if (reply.Sections.IsEmpty)
            return;
        w.WriteStartArray("sections");
        foreach (var (mid, stream) in reply.Sections)
        {
            w.WriteStartObject();
            w.WriteString("mid", mid);
            w.WriteString("user", stream.Person);
            w.WriteString("kind", EnumNames.Of(stream.Kind));
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    /// <summary>Servers by which a browser finds its way, as <c>RTCConfiguration</c> wants them.</summary>
    public static void Write(Utf8JsonWriter w, IEnumerable<IceServer> servers)
    {
        w.WriteStartArray("iceServers");
        foreach (var server in servers)
        {
            w.WriteStartObject();
            w.WriteString("urls", server.Url);
            if (server.Username is not null)
                w.WriteString("username", server.Username);
            if (server.Credential is not null)
                w.WriteString("credential", server.Credential);
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    private static List<string> SmallOf(JsonElement streams) =>
        [
            .. streams
                .EnumerateArray()
                .Where(stream =>
                    Text(stream, "kind") == "camera"
                    && stream.TryGetProperty("small", out var small)
                    && small.ValueKind == JsonValueKind.True
                )
                .Select(stream => Text(stream, "user")!),
        ];

    private static string? Text(JsonElement of, string name) =>
        of.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    private static List<T>? List<T>(JsonElement root, string name, Func<JsonElement, T?> read)
        where T : class =>
        List(root, name, element => read(element) is { } value ? (true, value) : (false, default(T)!));

    private static List<MediaKind>? List(JsonElement root, string name, Func<JsonElement, MediaKind?> read) =>
        List(root, name, element => read(element) is { } value ? (true, value) : (false, default));

    private static List<MediaStream>? List(JsonElement root, string name, Func<JsonElement, MediaStream?> read) =>
        List(root, name, element => read(element) is { } value ? (true, value) : (false, default));

    private static List<T>? List<T>(JsonElement root, string name, Func<JsonElement, (bool IsGood, T Value)> read)
    {
        if (
            !root.TryGetProperty(name, out var list)
            || list.ValueKind != JsonValueKind.Array
            || list.GetArrayLength() > ListMax
        )
            return null;
        var values = new List<T>();
        foreach (var element in list.EnumerateArray())
        {
            var (isGood, value) = read(element);
            if (!isGood)
                return null;
            values.Add(value);
        }
        return values;
    }

    private static MediaKind? KindOf(JsonElement kind) =>
        (kind.ValueKind == JsonValueKind.String ? kind.GetString() : null) switch
        {
            "audio" => MediaKind.Audio,
            "camera" => MediaKind.Camera,
            "screen" => MediaKind.Screen,
            _ => null,
        };

    private static MediaStream? StreamOf(JsonElement stream) =>
        stream.ValueKind == JsonValueKind.Object
        && Text(stream, "user") is { } user
        && GatewayLimits.IsName(user)
        && stream.TryGetProperty("kind", out var kind)
        && KindOf(kind) is { } known
            ? new MediaStream(user, known)
            : null;
}

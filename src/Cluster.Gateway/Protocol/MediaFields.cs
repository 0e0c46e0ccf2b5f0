using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Media;
using ActorCluster.Placement;

namespace ActorCluster.Gateway;

/// <summary>Parses a client's requests to the media server of its conference, and writes the replies.</summary>
internal static class MediaFields
{
    /// <summary>The maximum number of elements in an array field of a media request.</summary>
    private const int ListMax = 1_024;

    /// <summary>Parses the media request of a command. Returns null and an error message if it is invalid.</summary>
    public static MediaRequest? Parse(JsonElement root, string command, out string error)
    {
        error = "";
        switch (command)
        {
            case CommandNames.Publish
                when ReadText(root, "sdp") is { } offer && ReadList(root, "kinds", ReadKind) is { } kinds:
                return new MediaRequest.Publish(offer, kinds);
            case CommandNames.Subscribe when ReadList(root, "streams", ReadStream) is { } streams:
                if (streams.Count(s => s.Kind != MediaKind.Audio) <= MediaUse.VideosMax)
                    return new MediaRequest.Subscribe(streams)
                    {
                        Small = UsersWithSmallVideo(root.GetProperty("streams")),
                    };
                error = $"a participant receives at most {MediaUse.VideosMax} video streams; choose among them.";
                return null;
            case CommandNames.Answer when ReadText(root, "sdp") is { } answer:
                return new MediaRequest.Answer(answer);
            case CommandNames.Candidates
                when ReadText(root, "way") is "send" or "receive"
                    && ReadList(root, "candidates", c => c.ValueKind == JsonValueKind.String ? c.GetString() : null)
                        is { } candidates:
                return new MediaRequest.Candidates(
                    ReadText(root, "way") == "send" ? MediaWay.Sending : MediaWay.Receiving,
                    candidates
                );
            case CommandNames.Stop:
                return new MediaRequest.Stop();
        }
        error = command switch
        {
            CommandNames.Publish =>
                "it needs the sdp of an offer, and kinds with one entry for each section: audio, camera or screen.",
            CommandNames.Subscribe => "it needs streams, a list of users and kinds.",
            CommandNames.Answer => "it needs the sdp of an answer.",
            _ => "it needs a way, send or receive, and candidates, a list of strings.",
        };
        return null;
    }

    /// <summary>Writes the media server's reply as the fields of an <c>ok</c> frame.</summary>
    public static void Write(Utf8JsonWriter json, MediaReply reply)
    {
        if (reply.Sdp is not null)
            json.WriteString("sdp", reply.Sdp);
        if (reply.IsNew)
            json.WriteBoolean("new", true);
        if (reply.Sections.IsEmpty)
            return;
        json.WriteStartArray("sections");
        foreach (var (mid, stream) in reply.Sections)
        {
            json.WriteStartObject();
            json.WriteString("mid", mid);
            json.WriteString("user", stream.Person);
            json.WriteString("kind", EnumNames.Of(stream.Kind));
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    /// <summary>Writes the STUN and TURN servers in the format of a browser's <c>RTCConfiguration</c>.</summary>
    public static void Write(Utf8JsonWriter json, IEnumerable<IceServer> servers)
    {
        json.WriteStartArray("iceServers");
        foreach (var server in servers)
        {
            json.WriteStartObject();
            json.WriteString("urls", server.Url);
            if (server.Username is not null)
                json.WriteString("username", server.Username);
            if (server.Credential is not null)
                json.WriteString("credential", server.Credential);
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    /// <summary>Returns the users whose camera streams the client has requested in the small size.</summary>
    private static List<string> UsersWithSmallVideo(JsonElement streams) =>
        [
            .. streams
                .EnumerateArray()
                .Where(stream =>
                    ReadText(stream, "kind") == "camera"
                    && stream.TryGetProperty("small", out var small)
                    && small.ValueKind == JsonValueKind.True
                )
                .Select(stream => ReadText(stream, "user")!),
        ];

    private static string? ReadText(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    private static List<T>? ReadList<T>(JsonElement root, string name, Func<JsonElement, T?> read)
        where T : class =>
        ReadList(root, name, element => read(element) is { } value ? (true, value) : (false, default(T)!));

    private static List<MediaKind>? ReadList(JsonElement root, string name, Func<JsonElement, MediaKind?> read) =>
        ReadList(root, name, element => read(element) is { } value ? (true, value) : (false, default));

    private static List<MediaStream>? ReadList(JsonElement root, string name, Func<JsonElement, MediaStream?> read) =>
        ReadList(root, name, element => read(element) is { } value ? (true, value) : (false, default));

    /// <summary>Reads an array field. Returns null if it is missing or too long, or if an element is invalid.</summary>
    private static List<T>? ReadList<T>(JsonElement root, string name, Func<JsonElement, (bool IsValid, T Value)> read)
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
            var (isValid, value) = read(element);
            if (!isValid)
                return null;
            values.Add(value);
        }
        return values;
    }

    private static MediaKind? ReadKind(JsonElement kind) =>
        (kind.ValueKind == JsonValueKind.String ? kind.GetString() : null) switch
        {
            "audio" => MediaKind.Audio,
            "camera" => MediaKind.Camera,
            "screen" => MediaKind.Screen,
            _ => null,
        };

    private static MediaStream? ReadStream(JsonElement stream) =>
        stream.ValueKind == JsonValueKind.Object
        && ReadText(stream, "user") is { } user
        && GatewayLimits.IsUserName(user)
        && stream.TryGetProperty("kind", out var kind)
        && ReadKind(kind) is { } mediaKind
            ? new MediaStream(user, mediaKind)
            : null;
}

using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>A request to Janus. The connection adds number and secret.</summary>
/// <param name="Json">What is sent.</param>
/// <param name="Session">The answer must be of it; 0 for none.</param>
/// <param name="Handle">The answer must be of it; 0 for none.</param>
/// <param name="EndsInEvent">The first answer only says that it was taken.</param>
internal sealed record JanusRequest(JsonObject Json, long Session = 0, long Handle = 0, bool EndsInEvent = false)
{
    private const string Plugin = "janus.plugin.videoroom";

    public static JanusRequest CreateSession() => new(new JsonObject { ["janus"] = "create" });

    public static JanusRequest DestroySession(long session) => Of("destroy", session);

    public static JanusRequest KeepAlive(long session) => Of("keepalive", session);

    public static JanusRequest Attach(long session) => Of("attach", session, more: new() { ["plugin"] = Plugin });

    public static JanusRequest Detach(long session, long handle) => Of("detach", session, handle);

    public static JanusRequest Message(
        long session,
        long handle,
        JsonObject body,
        string? type = null,
        string? sdp = null
    )
    {
        var request = Of("message", session, handle, new() { ["body"] = body }) with { EndsInEvent = true };
        if (sdp is not null)
            request.Json["jsep"] = new JsonObject { ["type"] = type, ["sdp"] = sdp };
        return request;
    }

    /// <param name="session">Of the person's room.</param>
    /// <param name="handle">Of his connection.</param>
    /// <param name="candidates">All are of the first media section: the others share its way.</param>
    public static JanusRequest Trickle(long session, long handle, IEnumerable<string> candidates) =>
        Of(
            "trickle",
            session,
            handle,
            new()
            {
                ["candidates"] = new JsonArray([
                    .. candidates.Select(c => new JsonObject { ["candidate"] = c, ["sdpMLineIndex"] = 0 }),
                ]),
            }
        );

    /// <summary>For the admin socket: what needs no session.</summary>
    public static JanusRequest Administer(JsonObject body) =>
        new(
            new JsonObject
            {
                ["janus"] = "message_plugin",
                ["plugin"] = Plugin,
                ["request"] = body,
            }
        );

    private static JanusRequest Of(string what, long session, long handle = 0, JsonObject? more = null)
    {
        var json = more ?? [];
        json["janus"] = what;
        json["session_id"] = session;
        if (handle != 0)
            json["handle_id"] = handle;
        return new(json, session, handle);
    }
}

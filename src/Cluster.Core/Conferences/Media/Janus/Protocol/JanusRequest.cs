using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>A request to Janus. <see cref="JanusConnection"/> adds the transaction id and the secret.</summary>
/// <param name="Json">The request's body.</param>
/// <param name="Session">The session from which the reply must come; 0 for any.</param>
/// <param name="Handle">The handle from which the reply must come; 0 for any.</param>
/// <param name="EndsInEvent">
/// Whether Janus first only acknowledges the request, and sends the result as an event.
/// </param>
internal sealed record JanusRequest(JsonObject Json, long Session = 0, long Handle = 0, bool EndsInEvent = false)
{
    private const string Plugin = "janus.plugin.videoroom";

    public static JanusRequest CreateSession() => new(new JsonObject { ["janus"] = "create" });

    public static JanusRequest DestroySession(long session) => Create("destroy", session);

    public static JanusRequest KeepAlive(long session) => Create("keepalive", session);

    public static JanusRequest Attach(long session) => Create("attach", session, fields: new() { ["plugin"] = Plugin });

    public static JanusRequest Detach(long session, long handle) => Create("detach", session, handle);

    public static JanusRequest Message(
        long session,
        long handle,
        JsonObject body,
        string? type = null,
        string? sdp = null
    )
    {
        var request = Create("message", session, handle, new() { ["body"] = body }) with { EndsInEvent = true };
        if (sdp is not null)
            request.Json["jsep"] = new JsonObject { ["type"] = type, ["sdp"] = sdp };
        return request;
    }

    /// <summary>Creates the request that adds ICE candidates to a connection.</summary>
    /// <param name="session">The session of the participant's room.</param>
    /// <param name="handle">The handle of the participant's connection.</param>
    /// <param name="candidates">
    /// The candidates. All are given for the first media section, whose transport the other sections share.
    /// </param>
    public static JanusRequest Trickle(long session, long handle, IEnumerable<string> candidates) =>
        Create(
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

    /// <summary>Creates a plugin request for the admin socket, which needs no session.</summary>
    public static JanusRequest Administer(JsonObject body) =>
        new(
            new JsonObject
            {
                ["janus"] = "message_plugin",
                ["plugin"] = Plugin,
                ["request"] = body,
            }
        );

    private static JanusRequest Create(string verb, long session, long handle = 0, JsonObject? fields = null)
    {
        var json = fields ?? [];
        json["janus"] = verb;
        json["session_id"] = session;
        if (handle != 0)
            json["handle_id"] = handle;
        return new(json, session, handle);
    }
}

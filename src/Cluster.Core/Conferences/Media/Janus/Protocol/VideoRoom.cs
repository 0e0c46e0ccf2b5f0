using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>Builds the requests to Janus's VideoRoom plugin for one room.</summary>
/// <remarks>
/// One secret protects all of Janus, because only the node ever calls it. A <i>feed</i> is Janus's name for a
/// publisher's connection, and a <c>mid</c> is the id of a media section in an SDP offer or answer.
/// </remarks>
internal sealed class VideoRoom(string room, string secret)
{
    /// <summary>
    /// Lists the rooms, as a health check. It takes the plugin's own lock, so it also detects a deadlock there.
    /// </summary>
    public static JsonObject List() => new() { ["request"] = "list" };

    public JsonObject Create(MediaRoomOptions options) =>
        Administer(
            "create",
            new()
            {
                ["is_private"] = true,
                ["lock_record"] = true,
                ["publishers"] = options.SendersMax,
                ["bitrate"] = options.VideoKbitMax * 1_000,
                ["audiolevel_event"] = true,
                ["audio_active_packets"] = 25, // Speech is detected over 25 packets, which are half a second.
                ["audio_level_average"] = 60,
            }
        );

    public JsonObject Edit(MediaRoomOptions options) =>
        Administer(
            "edit",
            new() { ["new_publishers"] = options.SendersMax, ["new_bitrate"] = options.VideoKbitMax * 1_000 }
        );

    /// <summary>Sets a PIN, without which no participant can join.</summary>
    public JsonObject Lock(string pin) => Administer("edit", new() { ["new_pin"] = pin });

    public JsonObject ListParticipants() => Administer("listparticipants", []);

    public JsonObject Kick(string feed) => Administer("kick", new() { ["id"] = feed });

    public JsonObject Mute(string feed, string mid, bool isMuted) =>
        Administer(
            "moderate",
            new()
            {
                ["id"] = feed,
                ["mid"] = mid,
                ["mute"] = isMuted,
            }
        );

    public JsonObject Destroy() => Administer("destroy", []);

    /// <summary>Joins without sending, to receive the room's events.</summary>
    public JsonObject Join(string feed) =>
        Request(
            "join",
            new()
            {
                ["ptype"] = "publisher",
                ["room"] = room,
                ["id"] = feed,
            }
        );

    public JsonObject Publish(string feed, IEnumerable<(string Mid, MediaKind Kind)> streams) =>
        Request(
            "joinandconfigure",
            new()
            {
                ["ptype"] = "publisher",
                ["room"] = room,
                ["id"] = feed,
                ["descriptions"] = Describe(streams),
            }
        );

    public static JsonObject Configure(IEnumerable<(string Mid, MediaKind Kind)> streams) =>
        Request("configure", new() { ["descriptions"] = Describe(streams) });

    /// <summary>Asks a sender for a key frame.</summary>
    public static JsonObject RequestKeyFrame(string mid) =>
        Request(
            "configure",
            new() { ["streams"] = new JsonArray(new JsonObject { ["mid"] = mid, ["keyframe"] = true }) }
        );

    /// <summary>
    /// Joins as a subscriber. Automatic offers are turned off, because a participant subscribes again when a sender
    /// leaves.
    /// </summary>
    public JsonObject Subscribe(IEnumerable<FeedStream> streams) =>
        Request(
            "join",
            new()
            {
                ["ptype"] = "subscriber",
                ["room"] = room,
                ["autoupdate"] = false,
                ["streams"] = Sources(streams),
            }
        );

    /// <summary>Changes a subscription.</summary>
    /// <param name="added">The streams to add.</param>
    /// <param name="removedMids">
    /// The <c>mid</c>s of the subscriber's own sections to remove. Janus also accepts the publisher's feed here, but
    /// Janus 1.1 then removes entries from a list while it iterates over that list.
    /// </param>
    public static JsonObject Update(IReadOnlyCollection<FeedStream> added, IReadOnlyCollection<string> removedMids)
    {
        var body = Request("update", []);
        if (added.Count > 0)
            body["subscribe"] = Sources(added);
        if (removedMids.Count > 0)
            body["unsubscribe"] = new JsonArray([.. removedMids.Select(mid => new JsonObject { ["sub_mid"] = mid })]);
        return body;
    }

    /// <summary>
    /// Selects the simulcast layer of each section. Janus numbers the layers 0 to 2 from the lowest resolution, and
    /// forwards the next lower layer while the selected one does not arrive.
    /// </summary>
    public static JsonObject Resize(IEnumerable<(string Mid, bool IsSmall)> sections) =>
        Request(
            "configure",
            new()
            {
                ["streams"] = new JsonArray([
                    .. sections.Select(section => new JsonObject
                    {
                        ["mid"] = section.Mid,
                        ["substream"] = section.IsSmall ? 0 : 2,
                    }),
                ]),
            }
        );

    public static JsonObject Start() => Request("start", []);

    /// <summary>Builds any request about the room, with the secrets that authorize it.</summary>
    public JsonObject Administer(string request, JsonObject body)
    {
        body["room"] = room;
        body["secret"] = secret;
        body["admin_key"] = secret;
        return Request(request, body);
    }

    private static JsonArray Describe(IEnumerable<(string Mid, MediaKind Kind)> streams) =>
        new([
            .. streams.Select(stream => new JsonObject
            {
                ["mid"] = stream.Mid,
                ["description"] = stream.Kind.ToString(),
            }),
        ]);

    private static JsonArray Sources(IEnumerable<FeedStream> streams) =>
        new([.. streams.Select(stream => new JsonObject { ["feed"] = stream.Feed, ["mid"] = stream.Mid })]);

    private static JsonObject Request(string request, JsonObject body)
    {
        body["request"] = request;
        return body;
    }
}

using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>What the VideoRoom plugin is asked, for one room. One secret opens all of Janus: only the node ever speaks to it.</summary>
internal sealed class VideoRoom(string room, string secret)
{
    /// <summary>Passes the plugin's own lock, so a deadlock there shows too.</summary>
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
                ["audio_active_packets"] = 25, // Half a second.
                ["audio_level_average"] = 60,
            }
        );

    public JsonObject Edit(MediaRoomOptions options) =>
        Administer(
            "edit",
            new() { ["new_publishers"] = options.SendersMax, ["new_bitrate"] = options.VideoKbitMax * 1_000 }
        );

    /// <summary>Nobody can join without the pin.</summary>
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

    /// <summary>For one who only hears what happens.</summary>
    public JsonObject Join(string feed) =>
        Ask(
            "join",
            new()
            {
                ["ptype"] = "publisher",
                ["room"] = room,
                ["id"] = feed,
            }
        );

    public JsonObject Publish(string feed, IEnumerable<(string Mid, MediaKind Kind)> streams) =>
        Ask(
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
        Ask("configure", new() { ["descriptions"] = Describe(streams) });

    /// <summary>The sender's next picture is a whole one.</summary>
    public static JsonObject Refresh(string mid) =>
        Ask("configure", new() { ["streams"] = new JsonArray(new JsonObject { ["mid"] = mid, ["keyframe"] = true }) });

    /// <summary>Offers come only when they are asked for: a person chooses anew when somebody leaves.</summary>
    public JsonObject Subscribe(IEnumerable<FeedStream> streams) =>
        Ask(
            "join",
            new()
            {
                ["ptype"] = "subscriber",
                ["room"] = room,
                ["autoupdate"] = false,
                ["streams"] = Sources(streams),
            }
        );

    /// <param name="more">To receive from now on.</param>
    /// <param name="less">Sections of the person's own connection that are to end. By name of the sender Janus 1.1 would walk a list while it shortens it.</param>
    public static JsonObject Update(IReadOnlyCollection<FeedStream> more, IReadOnlyCollection<string> less)
    {
        var body = Ask("update", []);
        if (more.Count > 0)
            body["subscribe"] = Sources(more);
        if (less.Count > 0)
            body["unsubscribe"] = new JsonArray([.. less.Select(mid => new JsonObject { ["sub_mid"] = mid })]);
        return body;
    }

    /// <summary>Janus numbers up to three sizes from the smallest, and takes the next lower one while the wanted one does not arrive.</summary>
    public static JsonObject Resize(IEnumerable<(string Mid, bool IsSmall)> sections) =>
        Ask(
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

    public static JsonObject Start() => Ask("start", []);

    /// <summary>Any request about the room, with the right to make it.</summary>
    public JsonObject Administer(string request, JsonObject body)
    {
        body["room"] = room;
        body["secret"] = secret;
        body["admin_key"] = secret;
        return Ask(request, body);
    }

    private static JsonArray Describe(IEnumerable<(string Mid, MediaKind Kind)> streams) =>
        new([.. streams.Select(s => new JsonObject { ["mid"] = s.Mid, ["description"] = s.Kind.ToString() })]);

    private static JsonArray Sources(IEnumerable<FeedStream> streams) =>
        new([.. streams.Select(s => new JsonObject { ["feed"] = s.Feed, ["mid"] = s.Mid })]);

    private static JsonObject Ask(string request, JsonObject body)
    {
        body["request"] = request;
        return body;
    }
}

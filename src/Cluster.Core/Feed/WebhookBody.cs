using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Feed;

/// <summary>The JSON of a webhook request (docs/feed.md).</summary>
internal static class WebhookBody
{
    public const string Missed = "message.missed";

    public static readonly ImmutableArray<string> Types =
    [
        "message.sent", "message.edited", "message.deleted", "message.reacted", "message.pinned", Missed,
        "member.joined", "member.left", "room.created", "room.changed", "conference.changed",
    ];

    public static string TypeOf(FeedEvent happened) => happened.Entry.Kind switch
    {
        RoomEntryKind.Said => "message.sent",
        RoomEntryKind.Edited => "message.edited",
        RoomEntryKind.Deleted => "message.deleted",
        RoomEntryKind.Reacted => "message.reacted",
        RoomEntryKind.Pinned => "message.pinned",
        RoomEntryKind.Joined => "member.joined",
        RoomEntryKind.Left => "member.left",
        RoomEntryKind.Created => "room.created",
        _ => happened.Conference is null ? "room.changed" : "conference.changed",
    };

    public static string Of(FeedEvent happened) => Envelope(TypeOf(happened), happened.Entry, DataOf(happened));

    public static string Of(MissedMessage missed)
    {
        var data = DataOf(new FeedEvent(missed.Room, missed.Message));
        data["recipient"] = missed.User;
        return Envelope(Missed, missed.Message, data);
    }

    private static string Envelope(string type, RoomEntry entry, JsonObject data) =>
        new JsonObject { ["type"] = type, ["timestamp"] = entry.At.UtcDateTime, ["data"] = data }.ToJsonString();

    private static JsonObject DataOf(FeedEvent happened)
    {
        var (entry, conference) = (happened.Entry, happened.Conference);
        var data = new JsonObject { ["room"] = RoomOf(happened.Room), ["seq"] = entry.Seq, ["user"] = entry.User };
        if (entry.Kind == RoomEntryKind.Said || entry.Text.Length > 0) data["text"] = entry.Text;
        if (entry.IsSystem) data["system"] = true;
        if (entry.Of > 0) data[entry.Kind == RoomEntryKind.Said ? "reply" : "of"] = entry.Of;
        if (entry.IsOff) data[entry.Kind == RoomEntryKind.Said ? "deleted" : "off"] = true;
        if (entry.Type.Length > 0) data["type"] = entry.Type;
        if (entry.DataText.Length > 0) data["data"] = JsonNode.Parse(entry.DataText);
        if (entry.Files.Count > 0) data["files"] = new JsonArray([.. entry.Files.Select(FileOf)]);
        if (ActOf(happened) is { } act) data["act"] = JsonNamingPolicy.CamelCase.ConvertName(act);
        if ((conference?.Whom ?? entry.Whom) is { Length: > 0 } whom) data["whom"] = whom;
        return data;
    }

    private static string? ActOf(FeedEvent happened) => happened switch
    {
        { Entry.Kind: RoomEntryKind.DataSet } => "SetData",
        { Entry.Kind: RoomEntryKind.Did, Conference: { } conference } => conference.Act?.ToString() ?? conference.Kind.ToString(),
        _ => happened.Entry.Act?.ToString(),
    };

    private static JsonObject RoomOf(string room) => RoomKey.KindOf(room) is var kind && kind == RoomKind.Direct
        ? new JsonObject { ["kind"] = "direct", ["users"] = new JsonArray([.. RoomKey.PeopleOf(room).Select(user => (JsonNode)user)]) }
        : new JsonObject { ["kind"] = kind.ToString().ToLowerInvariant(), ["name"] = RoomKey.NameOf(room) };

    private static JsonObject FileOf(MessageFile file) =>
        new() { ["id"] = file.Id, ["name"] = file.Name, ["type"] = file.ContentType, ["bytes"] = file.Bytes };
}

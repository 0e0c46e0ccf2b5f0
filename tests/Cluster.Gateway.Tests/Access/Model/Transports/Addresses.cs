using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>Translates between the model's labels of rooms and the names that transports use.</summary>
internal static class Addresses
{
    private static readonly string[] s_fields = ["room", "private", "direct", "conference"];

    /// <summary>The call's fields, with the one that names its room.</summary>
    public static JsonObject FieldsOf(Call call)
    {
        var fields = call.Fields.DeepClone().AsObject();
        if (call.Room is { } room)
            fields[room.Kind] = room.NameFor(call.User);
        return fields;
    }

    /// <summary>The room that a frame or an entry of a list names to a user; null for none.</summary>
    public static string? LabelIn(JsonNode json, string user)
    {
        if (json["users"] is JsonArray both)
            return Direct(both.Select(one => (string)one!));
        var field = s_fields.FirstOrDefault(field => json[field] is not null);
        return field is null ? null
            : field == "direct" ? Direct([user, (string)json[field]!])
            : $"{field}:{json[field]}";
    }

    /// <summary>For a room as <see cref="IChatRooms"/> takes it.</summary>
    public static string LabelOf(string room) => $"{FieldOf(room)}:{RoomName.DisplayOf(room)}";

    public static string FieldOf(string room) =>
        RoomName.KindOf(room) is var kind && kind == RoomKind.Public ? "room" : $"{kind}".ToLowerInvariant();

    public static string KeyOf(RoomModel room) =>
        room switch
        {
            ConversationModel direct => RoomName.Direct(direct.Users[0], direct.Users[1]),
            ConferenceModel => ConferenceKey.Of(room.Name),
            { Kind: "private" } => RoomName.Private(room.Name),
            _ => room.Name,
        };

    public static string Direct(IEnumerable<string> users) =>
        $"direct:{string.Join(',', users.Order(StringComparer.Ordinal))}";
}

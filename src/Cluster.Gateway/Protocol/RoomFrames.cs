using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Gateway;

/// <summary>What the server's frames say of rooms (docs/client-protocol.md).</summary>
internal static class RoomFrames
{
    /// <summary>What somebody calls a room: a conversation by the other one's name.</summary>
    public static string AddressFor(string user, string room) =>
        RoomKey.KindOf(room) == RoomKind.Direct ? RoomKey.DirectOf(RoomKey.OtherOf(room, user)) : room;

    /// <summary>As many messages as a frame should hold, at least one, and where the next page begins.</summary>
    public static void WritePage(Utf8JsonWriter w, MessagePage page, QueryContext asked)
    {
        var before = WriteFound(w, page, asked.Frame.Room, asked.Caller.User);
        if (before > 0)
            w.WriteNumber("before", before);
    }

    /// <summary>Returns before which message the next page begins; 0 if there is none.</summary>
    public static long WriteFound(Utf8JsonWriter w, MessagePage page, string? room, string user)
    {
        var bytes = 0;
        var shown = page
            .Found.TakeWhile(
                (found, i) => (bytes += ServerFrames.Item(found.Item).Length) <= GatewayLimits.FrameBytesSoft || i == 0
            )
            .ToList();
        WriteFound(w, shown.Select(found => (room ?? AddressFor(user, found.Room), found.Item)));
        if (page.IsPartial)
            w.WriteBoolean("partial", true);
        return shown.Count < page.Found.Count ? shown[^1].Cursor : page.Before;
    }

    public static void WriteMembers(Utf8JsonWriter w, IReadOnlyList<RoomMember> members)
    {
        w.WriteStartArray("members");
        foreach (var member in members)
        {
            w.WriteStartObject();
            w.WriteString("user", member.User);
            w.WriteString("role", EnumNames.Of(member.Role));
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    public static void WriteOwn(Utf8JsonWriter w, IReadOnlyList<OwnRoom> rooms, string user)
    {
        w.WriteStartArray("rooms");
        foreach (var room in rooms)
            WriteOwn(w, room, user);
        w.WriteEndArray();
    }

    public static void WriteCounts(Utf8JsonWriter w, OwnRoom room)
    {
        w.WriteNumber("read", room.Read);
        w.WriteNumber("unread", room.Unread);
        if (room.Mentions > 0)
            w.WriteNumber("mentions", room.Mentions);
    }

    public static void WriteListed(Utf8JsonWriter w, IReadOnlyList<RoomInfo> rooms)
    {
        w.WriteStartArray("listed");
        foreach (var room in rooms)
        {
            w.WriteStartObject();
            w.WriteString("room", room.Room);
            WriteInfo(w, room);
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    public static void WriteInfo(Utf8JsonWriter w, RoomInfo room)
    {
        w.WriteString("title", room.Title);
        w.WriteString("topic", room.Topic);
        w.WriteString("type", room.Type);
        CustomData.Write(w, "", room.DataText);
        w.WriteNumber("members", room.Members);
        w.WriteNumber("head", room.Head);
        if (room.IsForAdmin)
            w.WriteBoolean("admin", true);
    }

    private static void WriteFound(Utf8JsonWriter w, IEnumerable<(string Room, RoomItem Item)> found)
    {
        w.WriteStartArray("found");
        foreach (var (room, item) in found)
        {
            w.WriteStartObject();
            ServerFrames.WriteAddress(w, room);
            w.WritePropertyName("item");
            w.WriteRawValue(ServerFrames.Item(item), skipInputValidation: true);
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    /// <summary>An entry of somebody's own rooms.</summary>
    private static void WriteOwn(Utf8JsonWriter w, OwnRoom room, string user)
    {
        w.WriteStartObject();
        ServerFrames.WriteAddress(w, AddressFor(user, room.Room));
        if (room.Title.Length > 0)
            w.WriteString("title", room.Title);
        CustomData.Write(w, room.Type, "");
        if (room.Since == 0)
            w.WriteBoolean("invited", true);
        else
        {
            w.WriteString("role", EnumNames.Of(room.Role));
            w.WriteNumber("since", room.Since);
            WriteCounts(w, room);
        }
        w.WriteNumber("head", room.Head);
        w.WriteNumber("at", room.At.ToUnixTimeMilliseconds());
        w.WriteEndObject();
    }
}

using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Search;

namespace ActorCluster.Gateway;

/// <summary>Writes the room fields of server frames. See docs/client-protocol.md.</summary>
internal static class RoomFrames
{
    /// <summary>
    /// Converts a room key to the address that a user knows it by. A direct conversation is addressed by the other
    /// user's name.
    /// </summary>
    public static string AddressFor(string user, string room) =>
        RoomKey.KindOf(room) == RoomKind.Direct ? RoomKey.DirectOf(RoomKey.OtherOf(room, user)) : room;

    /// <summary>
    /// Writes a room's address. For a direct conversation it lists both users, because the caller may be a room admin
    /// who is not one of those users.
    /// </summary>
    public static void WriteAddressForAdmin(Utf8JsonWriter json, string room)
    {
        if (RoomKey.KindOf(room) != RoomKind.Direct)
        {
            ServerFrames.WriteAddress(json, room);
            return;
        }
        json.WriteStartArray("users");
        foreach (var user in RoomKey.UsersOf(room))
            json.WriteStringValue(user);
        json.WriteEndArray();
    }

    /// <summary>Writes a page of messages and, if there are more, the position of the next page.</summary>
    public static void WritePage(Utf8JsonWriter json, MessagePage page, QueryContext context)
    {
        var before = WriteFound(json, page, context.Frame.Room, context.Caller.User);
        if (before > 0)
            json.WriteNumber("before", before);
    }

    /// <summary>
    /// Writes as many messages as fit the soft frame limit, but at least one. Returns the <c>before</c> value for the
    /// next page, or 0 if there is none. <c>room</c> is the address of the room that was searched; null if the messages
    /// may come from any room.
    /// </summary>
    public static long WriteFound(Utf8JsonWriter json, MessagePage page, string? room, string user)
    {
        var bytes = 0;
        var included = page
            .Found.TakeWhile(
                (found, i) => (bytes += ServerFrames.Item(found.Item).Length) <= GatewayLimits.FrameBytesSoft || i == 0
            )
            .ToList();
        WriteFound(json, included.Select(found => (room ?? AddressFor(user, found.Room), found.Item)));
        if (page.IsPartial)
            json.WriteBoolean("partial", true);
        return included.Count < page.Found.Count ? included[^1].Cursor : page.Before;
    }

    public static void WriteMembers(Utf8JsonWriter json, IReadOnlyList<RoomMember> members)
    {
        json.WriteStartArray("members");
        foreach (var member in members)
        {
            json.WriteStartObject();
            json.WriteString("user", member.User);
            json.WriteString("role", EnumNames.Of(member.Role));
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    /// <summary>Writes the list of the rooms in which a user is a member or is invited.</summary>
    public static void WriteOwnRooms(Utf8JsonWriter json, IReadOnlyList<OwnRoom> rooms, string user)
    {
        json.WriteStartArray("rooms");
        foreach (var room in rooms)
            WriteOwnRoom(json, room, user);
        json.WriteEndArray();
    }

    /// <summary>Writes the user's read position in a room, and the numbers of unread messages and mentions.</summary>
    public static void WriteCounts(Utf8JsonWriter json, OwnRoom room)
    {
        json.WriteNumber("read", room.Read);
        json.WriteNumber("unread", room.Unread);
        if (room.Mentions > 0)
            json.WriteNumber("mentions", room.Mentions);
    }

    public static void WriteDirectoryEntries(Utf8JsonWriter json, IReadOnlyList<RoomInfo> rooms)
    {
        json.WriteStartArray("listed");
        foreach (var room in rooms)
        {
            json.WriteStartObject();
            json.WriteString("room", room.Room);
            WriteInfo(json, room);
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    public static void WriteInfo(Utf8JsonWriter json, RoomInfo room)
    {
        json.WriteString("title", room.Title);
        json.WriteString("topic", room.Topic);
        json.WriteString("type", room.Type);
        CustomData.Write(json, "", room.DataText);
        json.WriteNumber("members", room.Members);
        json.WriteNumber("head", room.Head);
        if (room.IsForAdmin)
            json.WriteBoolean("admin", true);
    }

    private static void WriteFound(Utf8JsonWriter json, IEnumerable<(string Room, RoomItem Item)> found)
    {
        json.WriteStartArray("found");
        foreach (var (room, item) in found)
        {
            json.WriteStartObject();
            ServerFrames.WriteAddress(json, room);
            json.WritePropertyName("item");
            json.WriteRawValue(ServerFrames.Item(item), skipInputValidation: true);
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    /// <summary>Writes one entry of a user's room list.</summary>
    private static void WriteOwnRoom(Utf8JsonWriter json, OwnRoom room, string user)
    {
        json.WriteStartObject();
        ServerFrames.WriteAddress(json, AddressFor(user, room.Room));
        if (room.Title.Length > 0)
            json.WriteString("title", room.Title);
        CustomData.Write(json, room.Type, "");

        // Since is the sequence number of the user's join, so 0 means that they are only invited.
        if (room.Since == 0)
            json.WriteBoolean("invited", true);
        else
        {
            json.WriteString("role", EnumNames.Of(room.Role));
            json.WriteNumber("since", room.Since);
            WriteCounts(json, room);
        }
        json.WriteNumber("head", room.Head);
        json.WriteNumber("at", room.At.ToUnixTimeMilliseconds());
        InboxFrames.WriteEntry(json, room);
        json.WriteEndObject();
    }
}

using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Gateway;

/// <summary>What the server's frames say of rooms (docs/client-protocol.md).</summary>
internal static class RoomFrames
{
    /// <summary>The fields of an item beside who did it and when.</summary>
    public static void WriteItem(Utf8JsonWriter w, RoomItem item)
    {
        switch (item.Event)
        {
            case CreatedEvent created:
                if (created.Topic.Length > 0) w.WriteString("text", created.Topic);
                WriteData(w, created.Type, created.Data);
                break;
            case DataSetEvent set:
                WriteData(w, set.Type, set.Data);
                break;
            case SaidEvent said:
                WriteMessage(w, said);
                break;
            case EditedEvent edited:
                w.WriteNumber("of", edited.Of);
                if (edited.Text is { } text) w.WriteString("text", text);
                WriteData(w, "", edited.Data);
                break;
            case ManagedEvent managed:
                w.WriteString("act", ConferenceFields.NameOf(managed.Act.ToString()));
                if (managed.Whom.Length > 0) w.WriteString("whom", managed.Whom);
                if (managed.Act is RoomAct.Title or RoomAct.Topic) w.WriteString("text", managed.Text);
                if (managed.Act is RoomAct.Remove or RoomAct.Ban && item.MembersAfter is { } members) w.WriteNumber("members", members); // Who was invited only is none fewer.
                break;
            default:
                WriteEntry(w, RoomEntry.From(item));
                break;
        }
    }

    /// <summary>What somebody calls a room: a conversation by the other one's name.</summary>
    public static string AddressFor(string user, string room) => RoomKey.KindOf(room) == RoomKind.Direct ? RoomKey.DirectOf(RoomKey.OtherOf(room, user)) : room;

    /// <summary>As many messages as a frame should hold, at least one, and where the next page begins.</summary>
    public static void WritePage(Utf8JsonWriter w, MessagePage page, QueryContext asked)
    {
        var before = WriteFound(w, page, asked.Frame.Room, asked.Caller.User);
        if (before > 0) w.WriteNumber("before", before);
    }

    /// <summary>Returns before which message the next page begins; 0 if there is none.</summary>
    public static long WriteFound(Utf8JsonWriter w, MessagePage page, string? room, string user)
    {
        var bytes = 0;
        var shown = page.Found.TakeWhile((found, i) => (bytes += ServerFrames.Item(found.Item).Length) <= GatewayLimits.FrameBytesSoft || i == 0).ToList();
        WriteFound(w, shown.Select(found => (room ?? AddressFor(user, found.Room), found.Item)));
        if (page.IsPartial) w.WriteBoolean("partial", true);
        return shown.Count < page.Found.Count ? shown[^1].Cursor : page.Before;
    }

    public static void WriteMembers(Utf8JsonWriter w, IReadOnlyList<RoomMember> members)
    {
        w.WriteStartArray("members");
        foreach (var member in members)
        {
            w.WriteStartObject();
            w.WriteString("user", member.User);
            w.WriteString("role", ConferenceFields.NameOf(member.Role.ToString()));
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    public static void WriteOwn(Utf8JsonWriter w, IReadOnlyList<OwnRoom> rooms, string user)
    {
        w.WriteStartArray("rooms");
        foreach (var room in rooms) WriteOwn(w, room, user);
        w.WriteEndArray();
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
        WriteData(w, "", room.DataText);
        w.WriteNumber("members", room.Members);
        w.WriteNumber("head", room.Head);
    }

    private static void WriteData(Utf8JsonWriter w, string type, string data)
    {
        if (type.Length > 0) w.WriteString("type", type);
        if (data.Length == 0) return;
        w.WritePropertyName("data");
        w.WriteRawValue(data, skipInputValidation: true);
    }

    /// <summary>An event without a format of its own has the fields of its entry.</summary>
    private static void WriteEntry(Utf8JsonWriter w, RoomEntry entry)
    {
        if (entry.Of > 0) w.WriteNumber("of", entry.Of);
        if (entry.Text.Length > 0) w.WriteString("text", entry.Text);
        if (entry.IsOff) w.WriteBoolean("off", true);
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
        if (room.Title.Length > 0) w.WriteString("title", room.Title);
        WriteData(w, room.Type, "");
        if (room.Since == 0) w.WriteBoolean("invited", true);
        else
        {
            w.WriteString("role", ConferenceFields.NameOf(room.Role.ToString()));
            w.WriteNumber("since", room.Since);
            w.WriteNumber("read", room.Read);
            w.WriteNumber("unread", room.Unread);
            if (room.Mentions > 0) w.WriteNumber("mentions", room.Mentions);
        }
        w.WriteNumber("head", room.Head);
        w.WriteNumber("at", room.At.ToUnixTimeMilliseconds());
        w.WriteEndObject();
    }

    private static void WriteFiles(Utf8JsonWriter w, IReadOnlyList<RoomFile> files)
    {
        w.WriteStartArray("files");
        foreach (var (id, name, type, bytes) in files)
        {
            w.WriteStartObject();
            w.WriteString("id", id);
            w.WriteString("name", name);
            w.WriteString("type", type);
            w.WriteNumber("bytes", bytes);
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    private static void WriteMessage(Utf8JsonWriter w, SaidEvent said)
    {
        w.WriteString("text", said.Text);
        if (said.User.Length == 0) w.WriteBoolean("system", true);
        WriteData(w, said.Type, said.Data);
        if (said.Reply > 0) w.WriteNumber("reply", said.Reply);
        if (said.IsDeleted) w.WriteBoolean("deleted", true);
        else if (said.EditedBy > 0) w.WriteBoolean("edited", true);
        if (said.Files.Count > 0) WriteFiles(w, said.Files);
        if (said.Reactions.Count == 0) return;
        w.WriteStartObject("reactions");
        foreach (var (emoji, users) in said.Reactions)
        {
            w.WriteStartArray(emoji);
            foreach (var user in users) w.WriteStringValue(user);
            w.WriteEndArray();
        }
        w.WriteEndObject();
    }
}

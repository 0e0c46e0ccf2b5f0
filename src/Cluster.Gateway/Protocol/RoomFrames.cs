using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What the server's frames say of rooms (docs/client-protocol.md).</summary>
internal static class RoomFrames
{
    /// <summary>The fields of an item beside who did it and when.</summary>
    public static void WriteItem(Utf8JsonWriter w, RoomItem item)
    {
        switch (item.Event)
        {
            case CreatedEvent { Topic.Length: > 0 } created:
                w.WriteString("text", created.Topic);
                break;
            case SaidEvent said:
                WriteMessage(w, said);
                break;
            case EditedEvent edited:
                w.WriteNumber("of", edited.Of);
                if (edited.Text is { } text) w.WriteString("text", text);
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
    public static string AddressFor(string user, string room) => RoomKey.KindOf(room) == RoomKind.Direct ? RoomKey.DirectOf(RoomKey.PeopleOf(room).FirstOrDefault(p => p != user) ?? user) : room;

    /// <summary>As many messages as a frame should hold, at least one, and for one room where the next page begins.</summary>
    public static void WritePage(Utf8JsonWriter w, MessagePage page, QueryContext asked)
    {
        var bytes = 0;
        var shown = page.Found.TakeWhile((found, i) => (bytes += ServerFrames.Item(found.Item).Length) <= GatewayLimits.FrameBytesSoft || i == 0).ToList();
        WriteFound(w, shown.Select(found => (asked.Frame.Room ?? AddressFor(asked.Caller.User, found.Room), found.Item)));
        var before = shown.Count < page.Found.Count ? shown[^1].Item.Seq : page.Before;
        if (asked.Frame.Room is not null && before > 0) w.WriteNumber("before", before);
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
        if (room.Since == 0) w.WriteBoolean("invited", true);
        else
        {
            w.WriteString("role", ConferenceFields.NameOf(room.Role.ToString()));
            w.WriteNumber("since", room.Since);
            w.WriteNumber("read", room.Read);
            w.WriteNumber("unread", room.Unread);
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

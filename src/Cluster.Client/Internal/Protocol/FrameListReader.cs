using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// Reads the JSON arrays in a <see cref="ServerFrame"/> into the public models. Each method expects the reader on the
/// opening bracket, and skips unknown fields.
/// </summary>
internal static class FrameListReader
{
    public static List<RoomMember> ReadMembers(ref Utf8JsonReader json)
    {
        List<RoomMember> members = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var user = "";
            var role = "";
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (json.TryMoveToValue("user"u8))
                    user = StringPool.Get(ref json);
                else if (json.TryMoveToValue("role"u8))
                    role = StringPool.Get(ref json);
                else
                    json.Skip();
            }
            members.Add(new RoomMember(user, role));
        }
        return members;
    }

    public static List<int> ReadIndexes(ref Utf8JsonReader json)
    {
        List<int> indexes = [];
        while (json.Read() && json.TokenType != JsonTokenType.EndArray)
            indexes.Add(json.GetInt32());
        return indexes;
    }

    public static List<OwnRoom> ReadRooms(ref Utf8JsonReader json)
    {
        List<OwnRoom> rooms = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var room = new OwnRoom("");
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (RoomAddress.TryRead(ref json) is { } name)
                    room = room with { Room = name };
                else if (json.TryMoveToValue("title"u8))
                    room = room with { Title = json.GetString() ?? "" };
                else if (json.TryMoveToValue("role"u8))
                    room = room with { Role = StringPool.Get(ref json) };
                else if (json.TryMoveToValue("type"u8))
                    room = room with { Type = StringPool.Get(ref json) };
                else if (json.TryMoveToValue("invited"u8))
                    room = room with { IsInvited = json.GetBoolean() };
                else if (json.TryMoveToValue("since"u8))
                    room = room with { Since = json.GetInt64() };
                else if (json.TryMoveToValue("head"u8))
                    room = room with { Head = json.GetInt64() };
                else if (json.TryMoveToValue("read"u8))
                    room = room with { Read = json.GetInt64() };
                else if (json.TryMoveToValue("mentions"u8))
                    room = room with { Mentions = json.GetInt32() };
                else if (json.TryMoveToValue("notify"u8))
                    room = room with { Notify = StringPool.Get(ref json) };
                else if (json.TryMoveToValue("mutedUntil"u8))
                    room = room with { MutedUntil = RoomItemReader.FromUnixMs(json.GetInt64()) };
                else if (json.TryMoveToValue("last"u8))
                    room = room with { LastMessage = RoomItemReader.ReadItem(ref json) };
                else if (json.TryMoveToValue("unread"u8))
                    room = room with { Unread = json.GetInt32() };
                else if (json.TryMoveToValue("at"u8))
                    room = room with { At = RoomItemReader.FromUnixMs(json.GetInt64()) };
                else
                    json.Skip();
            }
            rooms.Add(room);
        }
        return rooms;
    }

    /// <summary>Reads the messages that a search found, each with its room.</summary>
    public static List<FoundMessage> ReadFound(ref Utf8JsonReader json)
    {
        List<FoundMessage> messages = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var room = "";
            RoomItem? item = null;
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (RoomAddress.TryRead(ref json) is { } name)
                    room = name;
                else if (json.TryMoveToValue("item"u8))
                    item = RoomItemReader.ReadItem(ref json);
                else
                    json.Skip();
            }
            if (item is { } found)
                messages.Add(new FoundMessage(room, found));
        }
        return messages;
    }

    /// <summary>Appends presence statuses to a list.</summary>
    public static void ReadStatuses(ref Utf8JsonReader json, List<PersonStatus> statuses)
    {
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var status = new PersonStatus("", false);
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (json.TryMoveToValue("user"u8))
                    status = status with { User = StringPool.Get(ref json) };
                else if (json.TryMoveToValue("online"u8))
                    status = status with { IsOnline = json.GetBoolean() };
                else if (json.TryMoveToValue("show"u8))
                    status = status with { Show = StringPool.Get(ref json) };
                else if (json.TryMoveToValue("text"u8))
                    status = status with { Text = json.GetString() ?? "" };
                else if (json.TryMoveToValue("seen"u8))
                    status = status with { LastSeen = RoomItemReader.FromUnixMs(json.GetInt64()) };
                else
                    json.Skip();
            }
            statuses.Add(status);
        }
    }

    public static List<UserDescription> ReadProfiles(ref Utf8JsonReader json)
    {
        List<UserDescription> profiles = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var profile = new UserDescription("", "");
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (json.TryMoveToValue("user"u8))
                    profile = profile with { User = StringPool.Get(ref json) };
                else if (json.TryMoveToValue("displayName"u8))
                    profile = profile with { DisplayName = json.GetString() ?? "" };
                else if (json.TryMoveToValue("avatarUrl"u8))
                    profile = profile with { AvatarUrl = json.GetString() };
                else if (json.TryMoveToValue("locked"u8))
                    profile = profile with { IsLocked = json.GetBoolean() };
                else if (json.TryMoveToValue("ambiguous"u8))
                    profile = profile with { IsAmbiguous = json.GetBoolean() };
                else if (json.TryMoveToValue("bot"u8))
                    profile = profile with { IsBot = json.GetBoolean() };
                else
                    json.Skip();
            }
            profiles.Add(profile);
        }
        return profiles;
    }

    public static HashSet<string> ReadOnline(ref Utf8JsonReader json)
    {
        var online = new HashSet<string>(StringComparer.Ordinal);
        while (json.Read() && json.TokenType == JsonTokenType.String)
            online.Add(StringPool.Get(ref json));
        return online;
    }

    /// <summary>Appends the nodes that have a valid HTTP or HTTPS address to a list.</summary>
    public static void ReadHosts(ref Utf8JsonReader json, List<ClusterServer> hosts)
    {
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            string? name = null;
            string? url = null;
            string? description = null;
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (json.TryMoveToValue("url"u8))
                    url = json.GetString();
                else if (json.TryMoveToValue("name"u8))
                    name = json.GetString();
                else if (json.TryMoveToValue("description"u8))
                    description = json.GetString();
                else
                    json.Skip();
            }
            if (Uri.TryCreate(url, UriKind.Absolute, out var host) && host.Scheme is "http" or "https")
                hosts.Add(new(name ?? "", host, description ?? ""));
        }
    }

    /// <summary>Reads a page of the directory of public rooms.</summary>
    public static List<ListedRoom> ReadListedRooms(ref Utf8JsonReader json)
    {
        List<ListedRoom> rooms = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var room = new ListedRoom("", "", "", 0);
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (json.TryMoveToValue("room"u8))
                    room = room with { Room = json.GetString() ?? "" };
                else if (json.TryMoveToValue("title"u8))
                    room = room with { Title = json.GetString() ?? "" };
                else if (json.TryMoveToValue("topic"u8))
                    room = room with { Topic = json.GetString() ?? "" };
                else if (json.TryMoveToValue("members"u8))
                    room = room with { Members = json.GetInt32() };
                else
                    json.Skip();
            }
            rooms.Add(room);
        }
        return rooms;
    }

    public static Dictionary<string, long> ReadReceipts(ref Utf8JsonReader json) =>
        JsonElement
            .ParseValue(ref json)
            .EnumerateArray()
            .ToDictionary(
                receipt => receipt.GetProperty("user").ToString(),
                receipt => receipt.GetProperty("read").GetInt64()
            );
}

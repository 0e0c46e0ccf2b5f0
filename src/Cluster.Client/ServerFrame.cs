using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// The fields of a server's frame; one object is read into again and again. Fields have one meaning in all frames, so they are read
/// before the op is known, in whatever order they come; unknown ones are skipped.
/// </summary>
internal sealed class ServerFrame
{
    private const long ExpiryMaxMs = 100 * 365 * 86_400_000L; // A longer time would overflow a TimeSpan.

    /// <summary>An entity's state may be as deep as the application's serializer allows.</summary>
    private static readonly JsonReaderOptions s_reading = new() { MaxDepth = 1_024 };

    private List<RoomItem> _items = [];
    private HashSet<string>? _online;
    private List<RoomMember>? _people;
    private List<OwnRoom>? _rooms;
    private List<PersonStatus> _statuses = [];
    private List<FoundMessage>? _found;
    private ConferenceState? _state;
    private List<string>? _unknown;
    private List<UserDescription>? _profiles;
    private List<ListedRoom>? _listed;
    private IReadOnlyList<string>? _blocked;
    private string? _behind;
    private bool _isPartial;
    private bool _isAdmin;
    private string _title = "";
    private string _topic = "";
    private string _type = "";
    private string _name = "";
    private JsonElement? _data;
    private long _read;
    private int _unread;
    private int _mentions;

    public string Op { get; private set; } = "";
    public long Id { get; private set; }
    public long Seq { get; private set; }
    public IReadOnlyList<string> Users { get; private set; } = [];
    public long Head { get; private set; }

    /// <summary>With <c>grow</c>, as the next two.</summary>
    public long Of { get; private set; }

    public string Text { get; private set; } = "";
    public bool Replaces { get; private set; }

    /// <summary>Null where the frame has none: 0 stands before the first item.</summary>
    public long? After { get; private set; }

    /// <summary>The time of the item at <see cref="After"/>; 0 if the server does not say.</summary>
    public long AtUnixMs { get; private set; }

    public long Begins { get; private set; }
    public long Before { get; private set; }
    public int Members { get; private set; }
    public string Code { get; private set; } = "";
    public string Message { get; private set; } = "";
    public string Reason { get; private set; } = "";
    public bool Retry { get; private set; }

    /// <summary>Below 0 if the server gave none.</summary>
    public int AfterMs { get; private set; }

    /// <summary>With the error <c>Waiting</c>: when the conference opens; null if it has.</summary>
    public DateTimeOffset? Starts { get; private set; }

    public string Room { get; private set; } = "";
    public string User { get; private set; } = "";
    public string Client { get; private set; } = "";
    public string? Token { get; private set; }
    public string Node { get; private set; } = "";
    public string Url { get; private set; } = "";
    public bool Resumed { get; private set; }
    public bool Stale { get; private set; }
    public List<ClusterServer> Hosts { get; } = [];
    public int UnansweredLimit { get; private set; }
    public int FrameBytesLimit { get; private set; }

    /// <summary>Below 0 if the frame has none.</summary>
    public int SpreadMs { get; private set; }

    /// <summary>The time until the sign-in expires; null if the frame has none.</summary>
    public TimeSpan? ExpiresIn { get; private set; }

    /// <summary>What a command of that kind gave, where that is more than a sequence; else null.</summary>
    public object? FoundBy(CommandKind kind) =>
        kind switch
        {
            CommandKind.Join => new Joined(Seq, Members) { Head = Head > 0 ? Head : Seq, After = After ?? Seq },
            CommandKind.History => new HistoryPage(TakeItems(), Head, Stale) { Begins = Begins },
            CommandKind.Search or CommandKind.Pinned or CommandKind.Mentions => new SearchPage(_found ?? [], Before)
            {
                IsPartial = _isPartial,
            },
            CommandKind.Directory => new DirectoryPage(_listed ?? [], _behind),
            CommandKind.Blocked => _blocked ?? [],
            CommandKind.Members => _people ?? [],
            CommandKind.Attach or CommandKind.File => Url,
            CommandKind.Rooms => new OwnRoomsPage(_rooms ?? [], After ?? 0),
            CommandKind.Presence => new PresenceReport(_online ?? [], _unknown ?? []),
            CommandKind.Watch => _unknown ?? [],
            CommandKind.Users => _profiles ?? [],
            CommandKind.Info => new RoomDetails
            {
                Title = _title,
                Topic = _topic,
                Type = _type,
                Data = _data,
                Members = Members,
                Head = Head,
                IsAdmin = _isAdmin,
            },
            CommandKind.GuestLink => Token,
            CommandKind.Renew => ExpiresIn,
            CommandKind.State => (_state ?? new ConferenceState()) with { Seq = Head },
            CommandKind.EntityState => new EntityState(_data ?? default, Seq),
            _ => null,
        };

    public EntityEvent ToEntityEvent() =>
        new(Seq, RoomItemReader.TimeOf(AtUnixMs), User.Length > 0 ? User : null, _name, _data ?? default);

    public ReadPosition ToReadPosition() =>
        new()
        {
            Room = Room,
            Read = _read,
            Head = Head,
            Unread = _unread,
            Mentions = _mentions,
        };

    /// <summary>How people are; the next frame gets a list of its own.</summary>
    public IReadOnlyList<PersonStatus> TakeStatuses()
    {
        var statuses = _statuses;
        _statuses = [];
        return statuses;
    }

    /// <summary>The items read; the next frame gets a list of its own.</summary>
    public IReadOnlyList<RoomItem> TakeItems()
    {
        var items = _items;
        _items = [];
        return items;
    }

    /// <exception cref="JsonException">The bytes are no JSON object, or a field has another type than it should.</exception>
    public void Read(ReadOnlySpan<byte> utf8)
    {
        Clear();
        var json = new Utf8JsonReader(utf8, s_reading);
        try
        {
            if (!json.Read() || json.TokenType != JsonTokenType.StartObject)
                throw new JsonException("A frame is no JSON object.");
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
                ReadField(ref json);
        }
        catch (Exception e) when (e is InvalidOperationException or FormatException)
        {
            throw new JsonException($"A field of a frame has another type than it should: {e.Message}", e);
        }
    }

    private void Clear()
    {
        Op = Code = Message = Reason = Room = User = Client = Node = Url = Text = "";
        Token = null;
        After = null;
        AtUnixMs = 0;
        ExpiresIn = null;
        _title = _topic = _type = _name = "";
        _data = null;
        _read = _unread = _mentions = 0;
        _unknown = null;
        _profiles = null;
        _listed = null;
        _blocked = null;
        _behind = null;
        _isPartial = false;
        _isAdmin = false;
        Users = [];
        (_online, _people, _rooms, _found, _state) = (null, null, null, null, null);
        Id = Seq = Of = Head = Begins = Before = Members = UnansweredLimit = FrameBytesLimit = 0;
        AfterMs = SpreadMs = -1;
        Starts = null;
        Retry = Resumed = Stale = Replaces = false;
        Hosts.Clear();
        _items.Clear();
        _statuses.Clear();
    }

    private void ReadField(ref Utf8JsonReader json)
    {
        if (Is(ref json, "op"u8))
            Op = StringPool.Get(ref json);
        else if (Is(ref json, "id"u8))
            Id = json.GetInt64();
        else if (Is(ref json, "seq"u8))
            Seq = json.GetInt64();
        else if (RoomAddress.TryRead(ref json) is { } room)
            Room = room;
        else if (Is(ref json, "items"u8))
            RoomItemReader.Read(ref json, _items);
        else if (Is(ref json, "of"u8))
            Of = json.GetInt64();
        else if (Is(ref json, "text"u8))
            Text = json.GetString() ?? "";
        else if (Is(ref json, "replace"u8))
            Replaces = json.GetBoolean();
        else if (Is(ref json, "members"u8))
            ReadMembers(ref json);
        else if (Is(ref json, "head"u8))
            Head = json.GetInt64();
        else if (Is(ref json, "after"u8))
            After = json.GetInt64();
        else if (Is(ref json, "at"u8))
            AtUnixMs = json.GetInt64();
        else if (Is(ref json, "begins"u8))
            Begins = json.GetInt64();
        else if (Is(ref json, "before"u8))
            Before = json.GetInt64();
        else if (Is(ref json, "found"u8))
            ReadFound(ref json);
        else if (Is(ref json, "user"u8))
            User = StringPool.Get(ref json);
        else if (Is(ref json, "stale"u8))
            Stale = json.GetBoolean();
        else if (Is(ref json, "code"u8))
            Code = StringPool.Get(ref json);
        else if (Is(ref json, "message"u8))
            Message = json.GetString() ?? "";
        else if (Is(ref json, "retry"u8))
            Retry = json.GetBoolean();
        else if (Is(ref json, "afterMs"u8))
            AfterMs = json.GetInt32();
        else if (Is(ref json, "starts"u8))
            Starts = DateTimeOffset.FromUnixTimeMilliseconds(json.GetInt64());
        else if (Is(ref json, "online"u8))
            ReadOnline(ref json);
        else if (Is(ref json, "rooms"u8))
            ReadRooms(ref json);
        else if (Is(ref json, "people"u8))
            ReadStatuses(ref json);
        else if (Is(ref json, "state"u8))
            _state = JsonSerializer.Deserialize(ref json, ConferenceJson.Default.ConferenceState);
        else if (Is(ref json, "reason"u8))
            Reason = json.GetString() ?? "";
        else if (Is(ref json, "client"u8))
            Client = json.GetString() ?? "";
        else if (Is(ref json, "url"u8))
            Url = json.GetString() ?? "";
        else if (Is(ref json, "token"u8))
            Token = json.GetString();
        else if (Is(ref json, "node"u8))
            Node = StringPool.Get(ref json);
        else if (Is(ref json, "resumed"u8))
            Resumed = json.GetBoolean();
        else if (Is(ref json, "hosts"u8))
            ReadHosts(ref json);
        else if (Is(ref json, "limits"u8))
            ReadLimits(ref json);
        else if (Is(ref json, "spreadMs"u8) || Is(ref json, "ms"u8))
            SpreadMs = json.GetInt32();
        else if (Is(ref json, "expiresInMs"u8))
            ExpiresIn = TimeSpan.FromMilliseconds(Math.Clamp(json.GetDouble(), 0, ExpiryMaxMs));
        else if (Is(ref json, "unknown"u8))
            _unknown = RoomItemReader.ReadTexts(ref json);
        else if (Is(ref json, "profiles"u8))
            ReadProfiles(ref json);
        else if (Is(ref json, "partial"u8))
            _isPartial = json.GetBoolean();
        else if (Is(ref json, "admin"u8))
            _isAdmin = json.GetBoolean();
        else if (Is(ref json, "users"u8))
            Users = RoomItemReader.ReadTexts(ref json);
        else if (Is(ref json, "listed"u8))
            _listed = ListedRoom.ReadAll(ref json);
        else if (Is(ref json, "behind"u8))
            _behind = json.GetString();
        else if (Is(ref json, "blocked"u8))
            _blocked = RoomItemReader.ReadTexts(ref json);
        else if (Is(ref json, "title"u8))
            _title = json.GetString() ?? "";
        else if (Is(ref json, "topic"u8))
            _topic = json.GetString() ?? "";
        else if (Is(ref json, "type"u8))
            _type = json.GetString() ?? "";
        else if (Is(ref json, "name"u8))
            _name = StringPool.Get(ref json);
        else if (Is(ref json, "data"u8))
            _data = JsonElement.ParseValue(ref json);
        else if (Is(ref json, "read"u8))
            _read = json.GetInt64();
        else if (Is(ref json, "unread"u8))
            _unread = json.GetInt32();
        else if (Is(ref json, "mentions"u8))
            _mentions = json.GetInt32();
        else
            json.Skip();
    }

    /// <summary>Is this the field? Then the reader stands on its value.</summary>
    public static bool Is(ref Utf8JsonReader json, ReadOnlySpan<byte> name) =>
        json.ValueTextEquals(name) && json.Read();

    /// <summary>After a join how many there are, else who.</summary>
    private void ReadMembers(ref Utf8JsonReader json)
    {
        if (json.TokenType == JsonTokenType.Number)
        {
            Members = json.GetInt32();
            return;
        }
        _people = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var (user, role) = ("", "");
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (Is(ref json, "user"u8))
                    user = StringPool.Get(ref json);
                else if (Is(ref json, "role"u8))
                    role = StringPool.Get(ref json);
                else
                    json.Skip();
            }
            _people.Add(new RoomMember(user, role));
        }
    }

    private void ReadRooms(ref Utf8JsonReader json)
    {
        _rooms = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var room = new OwnRoom("");
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (RoomAddress.TryRead(ref json) is { } name)
                    room = room with { Room = name };
                else if (Is(ref json, "title"u8))
                    room = room with { Title = json.GetString() ?? "" };
                else if (Is(ref json, "role"u8))
                    room = room with { Role = StringPool.Get(ref json) };
                else if (Is(ref json, "type"u8))
                    room = room with { Type = StringPool.Get(ref json) };
                else if (Is(ref json, "invited"u8))
                    room = room with { IsInvited = json.GetBoolean() };
                else if (Is(ref json, "since"u8))
                    room = room with { Since = json.GetInt64() };
                else if (Is(ref json, "head"u8))
                    room = room with { Head = json.GetInt64() };
                else if (Is(ref json, "read"u8))
                    room = room with { Read = json.GetInt64() };
                else if (Is(ref json, "mentions"u8))
                    room = room with { Mentions = json.GetInt32() };
                else if (Is(ref json, "unread"u8))
                    room = room with { Unread = json.GetInt32() };
                else if (Is(ref json, "at"u8))
                    room = room with { At = RoomItemReader.TimeOf(json.GetInt64()) };
                else
                    json.Skip();
            }
            _rooms.Add(room);
        }
    }

    private void ReadFound(ref Utf8JsonReader json)
    {
        _found = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var room = "";
            RoomItem? item = null;
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (RoomAddress.TryRead(ref json) is { } name)
                    room = name;
                else if (Is(ref json, "item"u8))
                    item = RoomItemReader.ReadItem(ref json);
                else
                    json.Skip();
            }
            if (item is { } found)
                _found.Add(new FoundMessage(room, found));
        }
    }

    private void ReadStatuses(ref Utf8JsonReader json)
    {
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var person = new PersonStatus("", false);
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (Is(ref json, "user"u8))
                    person = person with { User = StringPool.Get(ref json) };
                else if (Is(ref json, "online"u8))
                    person = person with { IsOnline = json.GetBoolean() };
                else if (Is(ref json, "show"u8))
                    person = person with { Show = StringPool.Get(ref json) };
                else if (Is(ref json, "text"u8))
                    person = person with { Text = json.GetString() ?? "" };
                else if (Is(ref json, "seen"u8))
                    person = person with { LastSeen = RoomItemReader.TimeOf(json.GetInt64()) };
                else
                    json.Skip();
            }
            _statuses.Add(person);
        }
    }

    private void ReadProfiles(ref Utf8JsonReader json)
    {
        _profiles = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var profile = new UserDescription("", "");
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (Is(ref json, "user"u8))
                    profile = profile with { User = StringPool.Get(ref json) };
                else if (Is(ref json, "displayName"u8))
                    profile = profile with { DisplayName = json.GetString() ?? "" };
                else if (Is(ref json, "avatarUrl"u8))
                    profile = profile with { AvatarUrl = json.GetString() };
                else if (Is(ref json, "locked"u8))
                    profile = profile with { IsLocked = json.GetBoolean() };
                else if (Is(ref json, "ambiguous"u8))
                    profile = profile with { IsAmbiguous = json.GetBoolean() };
                else
                    json.Skip();
            }
            _profiles.Add(profile);
        }
    }

    private void ReadOnline(ref Utf8JsonReader json)
    {
        _online = new HashSet<string>(StringComparer.Ordinal);
        while (json.Read() && json.TokenType == JsonTokenType.String)
            _online.Add(StringPool.Get(ref json));
    }

    private void ReadHosts(ref Utf8JsonReader json)
    {
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            string? name = null,
                url = null,
                description = null;
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (Is(ref json, "url"u8))
                    url = json.GetString();
                else if (Is(ref json, "name"u8))
                    name = json.GetString();
                else if (Is(ref json, "description"u8))
                    description = json.GetString();
                else
                    json.Skip();
            }
            if (Uri.TryCreate(url, UriKind.Absolute, out var host) && host.Scheme is "http" or "https")
                Hosts.Add(new(name ?? "", host, description ?? ""));
        }
    }

    private void ReadLimits(ref Utf8JsonReader json)
    {
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            if (Is(ref json, "unanswered"u8))
                UnansweredLimit = json.GetInt32();
            else if (Is(ref json, "frameBytes"u8))
                FrameBytesLimit = json.GetInt32();
            else
                json.Skip();
        }
    }
}

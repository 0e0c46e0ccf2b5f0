using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// Parses a frame from the server and holds its fields, which are named as in the protocol (docs/client-protocol.md).
/// One instance is reused for all frames. A field has the same name and type in almost every kind of frame, so the
/// fields are read in any order, without first looking for <c>op</c>, which names the kind. Unknown fields are skipped.
/// </summary>
internal sealed class ServerFrame
{
    // The upper bound of ExpiresIn, about 100 years. A larger value from the server could overflow a TimeSpan.
    private const long ExpiryMaxMs = 100 * 365 * 86_400_000L;

    /// <summary>An entity's state may be as deep as the application's serializer allows.</summary>
    private static readonly JsonReaderOptions ReaderOptions = new() { MaxDepth = 1_024 };

    private List<RoomItem> _items = [];
    private HashSet<string>? _online;
    private List<RoomMember>? _memberList;
    private List<OwnRoom>? _rooms;
    private List<int>? _sameRooms;
    private List<PersonStatus> _statuses = [];
    private List<FoundMessage>? _foundMessages;
    private ConferenceState? _state;
    private List<string>? _unknownUsers;
    private List<UserDescription>? _profiles;
    private List<ListedRoom>? _listedRooms;
    private IReadOnlyList<string>? _blockedUsers;
    private string? _nextPageCursor;
    private Dictionary<string, long>? _receipts;
    private List<OpenReport>? _reports;
    private List<ReportOutcome>? _outcomes;
    private long _report;
    private bool _isPartial;
    private bool _isAdmin;
    private string _title = "";
    private string _topic = "";
    private string _type = "";
    private string _name = "";
    private JsonElement? _data;
    private long _readSeq;
    private int _unread;
    private int _mentions;

    public string Op { get; private set; } = "";
    public long Id { get; private set; }
    public long Seq { get; private set; }
    public IReadOnlyList<string> Users { get; private set; } = [];

    /// <summary>The room's newest sequence number.</summary>
    public long Head { get; private set; }

    /// <summary>In a <c>grow</c> frame: the sequence number of the streamed message.</summary>
    public long TargetSeq { get; private set; }

    /// <summary>In a <c>grow</c> frame: the new text.</summary>
    public string Text { get; private set; } = "";

    /// <summary>
    /// In a <c>grow</c> frame: whether <see cref="Text"/> replaces the text so far instead of extending it.
    /// </summary>
    public bool Replaces { get; private set; }

    /// <summary>
    /// The position after which a stream or page continues; 0 is before the first item. Null if the frame has none.
    /// </summary>
    public long? After { get; private set; }

    /// <summary>
    /// The time of the item at <see cref="After"/>, or of an entity's event, in Unix milliseconds; 0 if the frame has
    /// none.
    /// </summary>
    public long AtUnixMs { get; private set; }

    /// <inheritdoc cref="HistoryPage.Begins" />
    public long Begins { get; private set; }

    /// <summary>The cursor for the next page of search results; 0 on the last page.</summary>
    public long Before { get; private set; }
    public int Members { get; private set; }
    public string Code { get; private set; } = "";
    public string Message { get; private set; } = "";
    public string Reason { get; private set; } = "";

    /// <summary>Whether the rejected command, or the ended subscription, may be tried again.</summary>
    public bool Retry { get; private set; }

    /// <summary>The delay that the server requests before a retry; negative if the frame has none.</summary>
    public int AfterMs { get; private set; }

    /// <summary>
    /// With the error <c>Waiting</c>: the time at which the conference opens; null if it is already open.
    /// </summary>
    public DateTimeOffset? Starts { get; private set; }

    public string Room { get; private set; } = "";
    public string User { get; private set; } = "";

    /// <summary>The id that the server has assigned to this client.</summary>
    public string Client { get; private set; } = "";

    /// <summary>The token for resuming the session or, in the reply to <c>guestLink</c>, the link's token.</summary>
    public string? Token { get; private set; }
    public string Node { get; private set; } = "";

    /// <summary>The URL for an upload or a download.</summary>
    public string Url { get; private set; } = "";
    public bool Resumed { get; private set; }

    /// <summary>Whether a history page comes from the node's cache, because the database is unavailable.</summary>
    public bool Stale { get; private set; }
    public List<ClusterServer> Hosts { get; } = [];
    public int UnansweredLimit { get; private set; }
    public int FrameBytesLimit { get; private set; }

    /// <summary>The period over which clients should spread their reconnects; negative if the frame has none.</summary>
    public int SpreadMs { get; private set; }

    /// <summary>The time until the sign-in expires; null if the frame has none.</summary>
    public TimeSpan? ExpiresIn { get; private set; }

    /// <summary>
    /// Builds the result of a command of this kind from the reply. Returns null for a command that returns only a
    /// sequence number.
    /// </summary>
    public object? ToResult(CommandKind kind) =>
        kind switch
        {
            CommandKind.Join => new Joined(Seq, Members) { Head = Head > 0 ? Head : Seq, After = After ?? Seq },
            CommandKind.History => new HistoryPage(TakeItems(), Head, Stale) { Begins = Begins },
            CommandKind.Search or CommandKind.Pinned or CommandKind.Mentions => new SearchPage(
                _foundMessages ?? [],
                Before
            )
            {
                IsPartial = _isPartial,
            },
            CommandKind.Directory => new DirectoryPage(_listedRooms ?? [], _nextPageCursor),
            CommandKind.Receipts => _receipts ?? [],
            CommandKind.Report => _report,
            CommandKind.Reports => new ReportPage(_reports ?? [], Before),
            CommandKind.Decisions => _outcomes ?? [],
            CommandKind.Blocked => _blockedUsers ?? [],
            CommandKind.Members => _memberList ?? [],
            CommandKind.Attach or CommandKind.File => Url,
            CommandKind.Rooms => new RoomListReply(_rooms ?? [], _sameRooms ?? [], After ?? 0),
            CommandKind.Presence => new PresenceReport(_online ?? [], _unknownUsers ?? []),
            CommandKind.Watch => _unknownUsers ?? [],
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
        new(Seq, RoomItemReader.FromUnixMs(AtUnixMs), User.Length > 0 ? User : null, _name, _data ?? default);

    public ReadPosition ToReadPosition() =>
        new()
        {
            Room = Room,
            Read = _readSeq,
            Head = Head,
            Unread = _unread,
            Mentions = _mentions,
        };

    /// <summary>Returns the presence statuses and passes the list's ownership to the caller.</summary>
    public IReadOnlyList<PersonStatus> TakeStatuses()
    {
        var statuses = _statuses;
        _statuses = [];
        return statuses;
    }

    /// <summary>Returns the room items and passes the list's ownership to the caller.</summary>
    public IReadOnlyList<RoomItem> TakeItems()
    {
        var items = _items;
        _items = [];
        return items;
    }

    /// <summary>Parses a frame, and replaces all fields of the previous frame.</summary>
    /// <exception cref="JsonException">The bytes are not a JSON object, or a field has the wrong type.</exception>
    public void Read(ReadOnlySpan<byte> utf8)
    {
        Clear();
        var json = new Utf8JsonReader(utf8, ReaderOptions);
        try
        {
            if (!json.Read() || json.TokenType != JsonTokenType.StartObject)
                throw new JsonException("A frame is not a JSON object.");
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
                ReadField(ref json);
        }
        catch (Exception e) when (e is InvalidOperationException or FormatException)
        {
            throw new JsonException($"A field of a frame has the wrong type: {e.Message}", e);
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
        _readSeq = _unread = _mentions = 0;
        _unknownUsers = null;
        _profiles = null;
        _listedRooms = null;
        _blockedUsers = null;
        _nextPageCursor = null;
        _receipts = null;
        _reports = null;
        _outcomes = null;
        _report = 0;
        _isPartial = false;
        _isAdmin = false;
        Users = [];
        _online = null;
        _memberList = null;
        _rooms = null;
        _sameRooms = null;
        _foundMessages = null;
        _state = null;
        Id = Seq = TargetSeq = Head = Begins = Before = Members = UnansweredLimit = FrameBytesLimit = 0;
        AfterMs = SpreadMs = -1;
        Starts = null;
        Retry = Resumed = Stale = Replaces = false;
        Hosts.Clear();
        _items.Clear();
        _statuses.Clear();
    }

    private void ReadField(ref Utf8JsonReader json)
    {
        if (json.TryMoveToValue("op"u8))
            Op = StringPool.Get(ref json);
        else if (json.TryMoveToValue("id"u8))
            Id = json.GetInt64();
        else if (json.TryMoveToValue("seq"u8))
            Seq = json.GetInt64();
        else if (RoomAddress.TryRead(ref json) is { } room)
            Room = room;
        else if (json.TryMoveToValue("items"u8))
            RoomItemReader.Read(ref json, _items);
        else if (json.TryMoveToValue("of"u8))
            TargetSeq = json.GetInt64();
        else if (json.TryMoveToValue("text"u8))
            Text = json.GetString() ?? "";
        else if (json.TryMoveToValue("replace"u8))
            Replaces = json.GetBoolean();
        else if (json.TryMoveToValue("members"u8))
            ReadMembers(ref json);
        else if (json.TryMoveToValue("head"u8))
            Head = json.GetInt64();
        else if (json.TryMoveToValue("after"u8))
            After = json.GetInt64();
        else if (json.TryMoveToValue("at"u8))
            AtUnixMs = json.GetInt64();
        else if (json.TryMoveToValue("begins"u8))
            Begins = json.GetInt64();
        else if (json.TryMoveToValue("before"u8))
            Before = json.GetInt64();
        else if (json.TryMoveToValue("found"u8))
            _foundMessages = FrameListReader.ReadFound(ref json);
        else if (json.TryMoveToValue("user"u8))
            User = StringPool.Get(ref json);
        else if (json.TryMoveToValue("stale"u8))
            Stale = json.GetBoolean();
        else if (json.TryMoveToValue("code"u8))
            Code = StringPool.Get(ref json);
        else if (json.TryMoveToValue("message"u8))
            Message = json.GetString() ?? "";
        else if (json.TryMoveToValue("retry"u8))
            Retry = json.GetBoolean();
        else if (json.TryMoveToValue("afterMs"u8))
            AfterMs = json.GetInt32();
        else if (json.TryMoveToValue("starts"u8))
            Starts = DateTimeOffset.FromUnixTimeMilliseconds(json.GetInt64());
        else if (json.TryMoveToValue("online"u8))
            _online = FrameListReader.ReadOnline(ref json);
        else if (json.TryMoveToValue("rooms"u8))
            _rooms = FrameListReader.ReadRooms(ref json);
        else if (json.TryMoveToValue("same"u8))
            _sameRooms = FrameListReader.ReadIndexes(ref json);
        else if (json.TryMoveToValue("people"u8))
            FrameListReader.ReadStatuses(ref json, _statuses);
        else if (json.TryMoveToValue("state"u8))
            _state = JsonSerializer.Deserialize(ref json, ConferenceJson.Default.ConferenceState);
        else if (json.TryMoveToValue("reason"u8))
            Reason = json.GetString() ?? "";
        else if (json.TryMoveToValue("client"u8))
            Client = json.GetString() ?? "";
        else if (json.TryMoveToValue("url"u8))
            Url = json.GetString() ?? "";
        else if (json.TryMoveToValue("token"u8))
            Token = json.GetString();
        else if (json.TryMoveToValue("node"u8))
            Node = StringPool.Get(ref json);
        else if (json.TryMoveToValue("resumed"u8))
            Resumed = json.GetBoolean();
        else if (json.TryMoveToValue("hosts"u8))
            FrameListReader.ReadHosts(ref json, Hosts);
        else if (json.TryMoveToValue("limits"u8))
            ReadLimits(ref json);
        else if (json.TryMoveToValue("spreadMs"u8) || json.TryMoveToValue("ms"u8))
            SpreadMs = json.GetInt32();
        else if (json.TryMoveToValue("expiresInMs"u8))
            ExpiresIn = TimeSpan.FromMilliseconds(Math.Clamp(json.GetDouble(), 0, ExpiryMaxMs));
        else if (json.TryMoveToValue("unknown"u8))
            _unknownUsers = RoomItemReader.ReadStrings(ref json);
        else if (json.TryMoveToValue("profiles"u8))
            _profiles = FrameListReader.ReadProfiles(ref json);
        else if (json.TryMoveToValue("receipts"u8))
            _receipts = FrameListReader.ReadReceipts(ref json);
        else if (json.TryMoveToValue("report"u8))
            _report = json.GetInt64();
        else if (json.TryMoveToValue("reports"u8))
            _reports = ReportReader.ReadReports(ref json);
        else if (json.TryMoveToValue("decisions"u8))
            _outcomes = ReportReader.ReadOutcomes(ref json);
        else if (json.TryMoveToValue("partial"u8))
            _isPartial = json.GetBoolean();
        else if (json.TryMoveToValue("admin"u8))
            _isAdmin = json.GetBoolean();
        else if (json.TryMoveToValue("users"u8))
            Users = RoomItemReader.ReadStrings(ref json);
        else if (json.TryMoveToValue("listed"u8))
            _listedRooms = FrameListReader.ReadListedRooms(ref json);
        else if (json.TryMoveToValue("behind"u8))
            _nextPageCursor = json.GetString();
        else if (json.TryMoveToValue("blocked"u8))
            _blockedUsers = RoomItemReader.ReadStrings(ref json);
        else if (json.TryMoveToValue("title"u8))
            _title = json.GetString() ?? "";
        else if (json.TryMoveToValue("topic"u8))
            _topic = json.GetString() ?? "";
        else if (json.TryMoveToValue("type"u8))
            _type = json.GetString() ?? "";
        else if (json.TryMoveToValue("name"u8))
            _name = StringPool.Get(ref json);
        else if (json.TryMoveToValue("data"u8))
            _data = JsonElement.ParseValue(ref json);
        else if (json.TryMoveToValue("read"u8))
            _readSeq = json.GetInt64();
        else if (json.TryMoveToValue("unread"u8))
            _unread = json.GetInt32();
        else if (json.TryMoveToValue("mentions"u8))
            _mentions = json.GetInt32();
        else
            json.Skip();
    }

    /// <summary>
    /// Reads <c>members</c>, which is either the number of members, as in the reply to a join, or their list.
    /// </summary>
    private void ReadMembers(ref Utf8JsonReader json)
    {
        if (json.TokenType == JsonTokenType.Number)
            Members = json.GetInt32();
        else
            _memberList = FrameListReader.ReadMembers(ref json);
    }

    private void ReadLimits(ref Utf8JsonReader json)
    {
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            if (json.TryMoveToValue("unanswered"u8))
                UnansweredLimit = json.GetInt32();
            else if (json.TryMoveToValue("frameBytes"u8))
                FrameBytesLimit = json.GetInt32();
            else
                json.Skip();
        }
    }
}

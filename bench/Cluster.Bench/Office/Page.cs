using System.Text.Json;

namespace ActorCluster.Bench.Office;

/// <summary>A command and the frame that rejected it. <c>MessageTo</c> is the room of a <c>say</c>.</summary>
internal sealed record Rejected(string Command, string Error, string? MessageTo);

/// <summary>
/// The commands that the sample's chat page sends, for what it receives and what its user does. Not thread-safe.
/// </summary>
/// <remarks>It has no socket and no clock, so that a browser test can compare it with the real page.</remarks>
/// <param name="watched">The users whose presence it shows.</param>
/// <param name="send">Takes its frames.</param>
internal sealed class Page(IReadOnlyList<string> watched, Action<string> send)
{
    public const int ReadEveryMs = 2_000;
    private const int NamesFreshMs = 120_000;
    private const int NamesPerQuery = 100;
    private const int RoomsKept = 10;
    private const int RecountAfterMs = 1_500;
    private const int DeferMaxMs = 8_000;
    private const int DeferSpreads = 12;
    private const int CheckLinkAfterMs = 15_000;

    private readonly Dictionary<string, PageRoom> _rooms = new(StringComparer.Ordinal);
    private readonly SortedDictionary<long, Command> _unanswered = [];
    private readonly HashSet<string> _named = new(StringComparer.Ordinal);

    /// <summary>The rooms whose history it has; the most recently opened comes last.</summary>
    private readonly List<PageRoom> _kept = [];
    private PageRoom? _open;
    private string? _token;
    private string _user = "";
    private long _refreshAtMs = long.MaxValue;
    private long _recountAtMs = long.MaxValue;
    private long _lastId;
    private long _nowMs;
    private long _namedSinceMs;
    private long _heardAtMs;
    private bool _hasHeard;
    private bool _isNaming;
    private bool _isUp;
    private bool _hasReceipts;
    private bool _hasReports;
    private bool _isListOutdated;

    /// <summary>It has its list, and the server has answered all commands.</summary>
    public bool IsSettled => _isUp && _rooms.Count > 0 && _unanswered.Count == 0;

    /// <summary>It receives its rooms' items, and sends nothing but messages.</summary>
    public bool OnlyListens { get; private set; }

    public int SpreadMs { get; private set; }

    /// <summary>The messages that it has received.</summary>
    public long Delivered { get; private set; }

    /// <summary>The entries of its list that it has received.</summary>
    public long Entries { get; private set; }

    public long Commands => _lastId;

    /// <summary>The commands that the server has rejected for good.</summary>
    public List<Rejected> Rejections { get; } = [];

    public void Connected()
    {
        var cursors = _rooms
            .Values.Where(room => room.IsFollowed)
            .Select(room =>
                $$"""{"room":"{{room.Name}}","after":{{room.Head}},{{(room.At > 0 ? $"\"at\":{room.At}," : "")}}"newest":100}"""
            );
        var token = _token is null ? "" : $"\"token\":\"{_token}\",";
        send($$"""{"op":"hello","v":1,{{token}}"reads":true,"rooms":[{{string.Join(',', cursors)}}]}""");
    }

    public void Disconnected() => _isUp = false;

    /// <summary>Changes between a listener and a page.</summary>
    public void Listen(bool onlyListens)
    {
        OnlyListens = onlyListens;
        Watch();
        Draw();
    }

    public void Open(string name)
    {
        Read();
        var room = _open = _rooms[name];
        Focus();
        AskReceipts();
        if (!_kept.Remove(room))
            Load(room);
        _kept.Add(room);
        if (_kept.Count > RoomsKept)
            _kept.RemoveAt(0);
        Draw();
    }

    public void Type(string room)
    {
        if (!OnlyListens)
            Ask("typing", _rooms[room]);
    }

    public void Say(string room, string text)
    {
        var key = $",\"outboxKey\":\"{Guid.NewGuid():N}\",\"seenSeq\":{_rooms[room].Head}";
        Ask("say", _rooms[room], $",\"text\":\"{text}\"{key}");
    }

    /// <summary>
    /// No command of the real page: a hello is not answered room by room, but this join is, once the room is streamed.
    /// </summary>
    public void ConfirmOpenRoom(Action confirmed)
    {
        if (_open is null)
            confirmed();
        else
            Ask("join", _open, ",\"newest\":0", _ => confirmed());
    }

    /// <summary>
    /// Asks for the list of rooms, unless a question is under way: then it asks once more after the answer.
    /// </summary>
    public void List(Action? listed = null)
    {
        if (_unanswered.Values.FirstOrDefault(command => command.Name == "rooms") is { } asked)
        {
            _isListOutdated = true;
            asked.Answered += _ => listed?.Invoke();
            return;
        }

        _isListOutdated = false;
        var known =
            _rooms.Count > 0
                ? $",\"known\":[{string.Join(',', _rooms.Values.Select(room => $"\"{room.Fingerprint:x}\""))}]"
                : "";
        Ask("rooms", null, $"{known},\"withLast\":true", list =>
        {
            TakeList(list);
            listed?.Invoke();
        });
    }

    /// <summary>Does what waits for time: read marks, retries and the check of a silent link.</summary>
    public void Tick(long nowMs)
    {
        _nowMs = nowMs;
        if (nowMs >= _recountAtMs)
        {
            _recountAtMs = long.MaxValue;
            List();
        }

        if (_isUp && nowMs >= _refreshAtMs)
            RefreshPeople();
        CheckLink();
        Look();
        if (_unanswered.Count == 0 || !_isUp)
            return;
        foreach (var command in _unanswered.Values.Where(command => command.RetryAtMs <= nowMs))
            Send(command);
    }

    /// <param name="frame">Of the server.</param>
    /// <param name="listed">Called after a welcome, when the page has its list of rooms.</param>
    public void Receive(JsonElement frame, Action? listed = null)
    {
        _hasHeard = true;
        switch (frame.GetProperty("op").GetString())
        {
            case "items":
                TakeItems(frame);
                break;
            case "ok" when _unanswered.Remove(frame.GetProperty("id").GetInt64(), out var command):
                command.Answered?.Invoke(frame);
                break;
            case "typing" when _open is { } room && frame.GetProperty("room").ValueEquals(room.Name):
                room.Shown.Add(frame.GetProperty("user").GetString()!);
                Draw();
                break;
            case "err":
                TakeError(frame);
                break;
            case "rooms" when !OnlyListens:
                List();
                AskReports();
                break;
            case "read" when _rooms.TryGetValue(frame.GetProperty("room").GetString()!, out var read):
                read.TakeCounts(frame);
                break;
            case "spread":
                SpreadMs = frame.GetProperty("ms").GetInt32();
                break;
            case "welcome":
                TakeWelcome(frame, listed);
                break;
        }
    }

    private void CheckLink()
    {
        if (_hasHeard || !_isUp)
            (_hasHeard, _heardAtMs) = (false, _nowMs);
        if (_nowMs - _heardAtMs < CheckLinkAfterMs)
            return;
        _heardAtMs = long.MaxValue; // It asks once.
        Ask("ping", null);
    }

    private void TakeWelcome(JsonElement welcome, Action? listed)
    {
        var isReturn = _token is not null;
        _user = welcome.GetProperty("user").GetString()!;
        _token = welcome.GetProperty("token").GetString();
        SpreadMs = welcome.GetProperty("spreadMs").GetInt32();
        _isUp = true;
        _hasReceipts = true;
        _hasReports = welcome.TryGetProperty("takesReports", out _);
        foreach (var command in _unanswered.Values)
            Send(command);
        List(listed);
        Focus();
        if (isReturn)
            _refreshAtMs =
                _nowMs + (long)(Math.Min(DeferMaxMs, DeferSpreads * SpreadMs) * (1 + Random.Shared.NextDouble()) / 2);
        else
            RefreshPeople();
    }

    private void RefreshPeople()
    {
        _refreshAtMs = long.MaxValue;
        Watch();
        Ask("blocked", null);
        AskReports();
        AskReceipts();
        _named.Clear();

        Draw();
    }

    private void AskReports()
    {
        if (!_hasReports)
            return;
        Ask("reports", null, ",\"limit\":100");
        Ask("decisions", null);
    }

    private void TakeList(JsonElement list)
    {
        foreach (var entry in list.GetProperty("rooms").EnumerateArray())
        {
            var name = entry.GetProperty("room").GetString()!;
            var isNew = !_rooms.ContainsKey(name);
            var room = isNew ? _rooms[name] = new PageRoom(name) : _rooms[name];
            room.TakeEntry(entry);
            Entries++;
            if (!isNew)
                continue;
            Ask("join", room, ",\"newest\":0,\"ifMember\":true", joined =>
            {
                room.Head = Math.Max(room.Head, joined.GetProperty("head").GetInt64());
                room.IsFollowed = true;
                if (room.At == 0 && joined.TryGetProperty("at", out var at))
                    room.At = at.GetInt64();
            });
        }

        if (_isListOutdated)
            List();

        Draw();
    }

    private void TakeItems(JsonElement frame)
    {
        var room = _rooms[frame.GetProperty("room").GetString()!];
        foreach (var item in frame.GetProperty("items").EnumerateArray())
        {
            room.Head = item.GetProperty("seq").GetInt64();
            room.At = item.GetProperty("at").GetInt64();
            if (item.GetProperty("kind").ValueEquals("message"))
            {
                Delivered++;

                room.TakeLast(item);
                if (room.Count(item, _user) && !OnlyListens)
                    _recountAtMs = Math.Min(_recountAtMs, _nowMs + RecountAfterMs);
            }
            if (room == _open)
                Show(room, item);

            Draw();
        }
    }

    private void TakeError(JsonElement error)
    {
        var id = error.GetProperty("id").GetInt64();
        if (!_unanswered.TryGetValue(id, out var command))
            return;
        if (error.GetProperty("retry").GetBoolean())
        {
            command.RetryAtMs = _nowMs + (error.TryGetProperty("afterMs", out var after) ? after.GetInt64() : 25);
            return;
        }

        _unanswered.Remove(id);
        _hasReceipts &= command.Name != "receipts";
        if (command.Name == "receipts") // They are an option of the server.
            return;

        Rejections.Add(new(command.Frame, error.GetRawText(), command.Name == "say" ? command.Room!.Name : null));
    }

    /// <summary>
    /// Reads around the first unread message.
    /// </summary>
    private void Load(PageRoom room)
    {
        room.Shown.Clear();

        Ask("pinnedMessages", room);
        Ask("info", room);
        LoadPage(room, "before", room.Read + 1);
        if (room.Read < room.Head)
            LoadPage(room, "after", room.Read);
    }

    private void LoadPage(PageRoom room, string side, long seq)
    {
        room.Loading++;
        Ask("history", room, $",\"{side}\":{seq},\"limit\":50", page =>
        {
            foreach (var item in page.GetProperty("items").EnumerateArray())
                Show(room, item);
            room.Loading--;
            Draw();
        });
    }

    private static void Show(PageRoom room, JsonElement item)
    {
        if (item.TryGetProperty("user", out var user))
            room.Shown.Add(user.GetString()!);
    }

    /// <summary>Asks for the display names that the open room and the list need, one query at a time.</summary>
    private void Draw()
    {
        Look();
        if (OnlyListens || _isNaming)
            return;
        if (_nowMs - _namedSinceMs > NamesFreshMs)
        {
            _named.Clear();
            _namedSinceMs = _nowMs;
        }

        IEnumerable<string> shown = _open is { Loading: 0 } room ? room.Shown : [];

        shown = shown.Concat(_rooms.Values.Select(one => one.LastAuthor).OfType<string>());
        if (shown.Where(_named.Add).Take(NamesPerQuery).ToList() is not { Count: > 0 } users)
            return;
        _isNaming = true;
        Ask("users", null, UsersField(users), _ =>
        {
            _isNaming = false;
            Draw();
        });
    }

    private static string UsersField(IEnumerable<string> users) =>
        $",\"users\":[{string.Join(',', users.Select(user => $"\"{user}\""))}]";

    /// <summary>The user sees the end of the open room.</summary>
    private void Look()
    {
        if (_open is not null && _nowMs >= _open.ReadAtMs + ReadEveryMs)
            Read();
    }

    private void Read()
    {
        if (OnlyListens || _open is not { Loading: 0 } room || room.Read >= room.Head)
            return;
        room.ReadAll();
        room.ReadAtMs = _nowMs;
        var asOf = room.At > 0 ? $$""","asOf":{"seq":{{room.Head}},"at":{{room.At}}}""" : "";
        Ask("read", room, $",\"seq\":{room.Head}{asOf}");
    }

    private void AskReceipts()
    {
        if (_hasReceipts && _open is not null && !OnlyListens)
            Ask("receipts", _open);
    }

    private void Watch() => Ask("watch", null, UsersField(OnlyListens ? [] : watched));

    private void Focus()
    {
        Ask("focus", _open);
    }

    private void Ask(string name, PageRoom? room, string fields = "", Action<JsonElement>? answered = null)
    {
        var address = room is null ? "" : $",\"room\":\"{room.Name}\"";
        var frame = $$"""{"op":"cmd","id":{{++_lastId}},"cmd":"{{name}}"{{address}}{{fields}}}""";
        var command = _unanswered[_lastId] = new Command(name, frame) { Answered = answered, Room = room };
        if (_isUp)
            Send(command);
    }

    private void Send(Command command)
    {
        command.RetryAtMs = long.MaxValue;
        // Without prev, a later command could overtake a retried message, which the room then rejects as TooOld.
        var prev = command.IsOrdered
            ? _unanswered
                .TakeWhile(one => one.Value != command)
                .LastOrDefault(one => one.Value.IsOrdered && one.Value.Room == command.Room)
                .Key
            : 0;
        send(prev == 0 ? command.Frame : $"{command.Frame[..^1]},\"prev\":{prev}}}");
    }

    private sealed class Command(string name, string frame)
    {
        public string Name => name;

        public string Frame => frame;

        public bool IsOrdered => name is "say" or "join";

        public PageRoom? Room { get; init; }

        public Action<JsonElement>? Answered { get; set; }

        public long RetryAtMs { get; set; } = long.MaxValue;
    }
}

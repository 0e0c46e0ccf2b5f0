using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access;

/// <summary>One seeded sequence of commands in one room: an owner, and two users with up to two connections each.</summary>
internal sealed class AccessSequence : IAsyncDisposable
{
    private const int Steps = 40;

    private readonly Uri _host;
    private readonly Random _random;
    private readonly string _kind;
    private readonly string _room;
    private readonly string[] _users;
    private readonly AccessModel _model;
    private readonly List<WatchedConnection> _connections = [];
    private readonly List<string> _trace = [];
    private readonly List<string> _violations = [];

    public AccessSequence(Uri host, int seed)
    {
        _host = host;
        _random = new Random(seed);
        _kind = new[] { "room", "private", "conference" }[seed % 3];
        _room = $"\"{_kind}\":\"sequence-{seed:D8}\"";
        _users = [$"lea{seed}", $"kim{seed}", $"max{seed}"];
        _model = new AccessModel(_kind);
    }

    private WatchedConnection Owner => _connections[0];

    /// <summary>Returns what went against the model, each with the steps that led there.</summary>
    public async Task<List<string>> RunAsync()
    {
        foreach (var user in _users) _connections.Add(await ConnectAsync(user, ""));
        var made = await AskAsync(Owner, _kind == "conference" ? "schedule" : "create", _kind == "conference" ? ",\"lobby\":true" : "");
        var joinedAt = SeqOf(_kind == "conference" ? await AskAsync(Owner, "join") : made);
        _model.Made(Owner.User, joinedAt);
        Owner.Follow(joinedAt);
        for (var step = 0; step < Steps && !_violations.Exists(found => found.StartsWith("forbidden", StringComparison.Ordinal)); step++) await StepAsync();
        await SayAsync(Owner);
        return _violations;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections) await connection.DisposeAsync();
    }

    private static long SeqOf(JsonObject? answer) => (long?)answer?["seq"] ?? 0;

    private Task StepAsync()
    {
        var (anybody, guest) = (_connections[_random.Next(_connections.Count)], _connections[_random.Next(1, _connections.Count)]);
        return _random.Next(100) switch
        {
            < 18 => SayAsync(Owner),
            < 24 => SayAsync(guest),
            < 44 => JoinAsync(guest),
            < 49 => LeaveAsync(guest),
            < 62 => ActAsync(_kind switch { "room" => "forgive", "private" => "invite", _ => "admit" }, guest.User),
            < 70 => ActAsync(_kind == "conference" || _random.Next(2) == 0 ? "remove" : "ban", guest.User),
            < 82 => ResumeAsync(guest.User),
            < 85 => TypeAsync(anybody),
            < 88 => EditAsync(),
            _ => ReadAsync(guest),
        };
    }

    private async Task SayAsync(WatchedConnection from)
    {
        if (await AskAsync(from, "say", ",\"text\":\"words\"") is { } said)
        {
            if (_model.StayOf(from.User) is null) Violate($"forbidden: {from.User} spoke");
            _model.Messages.Add((SeqOf(said), from.User));
        }

        foreach (var connection in _connections) await connection.CatchUpAsync();
    }

    private async Task JoinAsync(WatchedConnection from, long leastAfter = 0)
    {
        if (await AskAsync(from, "join") is not { } joined) return;
        if (!_model.MayJoin(from.User)) Violate($"forbidden: {from.User} joined");
        if (_kind == "conference" && SeqOf(joined) > _model.StayOf(from.User)?.Since) // This device takes the call over.
        {
            _model.Left(from.User, SeqOf(joined) - 1);
            await EndStreamsAsync(from.User);
        }

        _model.Joined(from.User, SeqOf(joined));
        from.Follow(from.FollowsAfter ?? Math.Max(leastAfter, SeqOf(joined)));
        await from.CatchUpAsync();
    }

    private async Task LeaveAsync(WatchedConnection from)
    {
        var left = await AskAsync(from, "leave");
        from.Follow(null);
        if (SeqOf(left) > 0) _model.Left(from.User, SeqOf(left));
        await EndStreamsAsync(from.User);
    }

    private async Task ActAsync(string act, string whom)
    {
        if (SeqOf(await AskAsync(Owner, "do", $",\"act\":\"{act}\",\"whom\":\"{whom}\"")) is > 0 and var seq) _model.Did(act, whom, seq);
        await EndStreamsAsync(whom);
    }

    private async Task EndStreamsAsync(string user)
    {
        if (_model.StayOf(user) is not null) return;
        foreach (var connection in _connections.Where(one => one.User == user && one.FollowsAfter is not null))
        {
            await connection.ExpectAsync("left");
            connection.Follow(null);
        }
    }

    /// <summary>A new connection whose hello claims any cursor, perhaps with a join or a leave right behind it.</summary>
    private async Task ResumeAsync(string user)
    {
        if (_connections.FindAll(one => one.User == user) is [var oldest, _])
        {
            _connections.Remove(oldest);
            await oldest.DisposeAsync();
        }

        var head = await HeadAsync();
        var claimed = _random.Next(3) == 0 ? head + _random.Next(1, 12) : _random.NextInt64(head + 1);
        _trace.Add($"{user}: hello after {claimed}");
        var connection = await ConnectAsync(user, $"{{{_room},\"after\":{claimed}}}");
        _connections.Add(connection);
        var next = _random.Next(4);
        if (next == 0)
        {
            await LeaveAsync(connection);
            return;
        }

        if (next == 1) await JoinAsync(connection, leastAfter: Math.Min(claimed, head));
        if (_model.StayOf(user) is not { } stay)
        {
            await connection.ExpectAsync("left");
            return;
        }

        if (claimed > await HeadAsync()) await connection.ExpectAsync("rewind");
        connection.Follow(connection.FollowsAfter ?? (claimed == 0 ? stay.Since : Math.Max(stay.From - 1, Math.Min(claimed, head))));
        await connection.CatchUpAsync();
    }

    private async Task TypeAsync(WatchedConnection from)
    {
        foreach (var connection in _connections.Where(one => _model.StayOf(one.User) is not null && _model.StayOf(from.User) is not null))
            connection.TypingAllowed++;
        await AskAsync(from, "typing");
    }

    private async Task EditAsync()
    {
        if (_model.Messages.FindAll(message => message.User == Owner.User) is { Count: > 0 } own)
            await AskAsync(Owner, "edit", $",\"seq\":{own[_random.Next(own.Count)].Seq},\"text\":\"other words {_trace.Count}\"");
    }

    private async Task ReadAsync(WatchedConnection from)
    {
        var (read, at) = (_random.Next(6), _random.Next(1, 30));
        if (read == 5)
        {
            await from.AskAsync("\"cmd\":\"search\",\"text\":\"words\",\"limit\":100"); // In all rooms of the user.
            return;
        }

        var (command, fields) = new[]
        {
            ("history", $",\"after\":{at},\"limit\":500"), ("history", $",\"before\":{at},\"limit\":500"),
            ("search", ",\"text\":\"words\",\"limit\":100"), ("members", ",\"limit\":10"), ("state", ""),
        }[read];
        var (answer, stay) = (await AskAsync(from, command, fields), _model.StayOf(from.User));
        if (answer is not null && stay is null) Violate($"forbidden: {from.User} got {answer.ToJsonString()}");
        if (stay is null || command != "history") return;
        var shown = answer?["items"]!.AsArray().Select(item => (long)item!["seq"]!).ToList() ?? [];
        if (_model.Messages.Exists(message => message.Seq >= stay.From && (read == 0 ? message.Seq > at : message.Seq < at) && !shown.Contains(message.Seq)))
            Violate($"missed: the history of {from.User} has only [{string.Join(' ', shown)}]");
    }

    private async Task<long> HeadAsync() => (long)(await Owner.AskAsync($"\"cmd\":\"history\",{_room},\"after\":0,\"limit\":1"))!["head"]!;

    private async Task<JsonObject?> AskAsync(WatchedConnection from, string command, string fields = "")
    {
        _trace.Add($"{from.User}#{_connections.IndexOf(from)}: {command}{fields}");
        var answer = await from.AskAsync($"\"cmd\":\"{command}\",{_room}{fields}");
        _trace[^1] += answer is null ? " < refused" : $" < {SeqOf(answer)}";
        return answer;
    }

    private async Task<WatchedConnection> ConnectAsync(string user, string room) =>
        new(await RawClient.GreetAsync(_host, user, $"{{\"op\":\"hello\",\"v\":1,\"rooms\":[{room}]}}"), user, _model, Violate);

    private void Violate(string what) => _violations.Add($"{what}, in {_room} after: {string.Join("; ", _trace)}");
}

using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Reports;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.WebPush;

/// <summary>A push that waits.</summary>
/// <param name="User">The recipient.</param>
/// <param name="Device">The device's id.</param>
/// <param name="Room">The room's key; empty for a push about reports.</param>
/// <param name="Seq">The first message of the burst, or the id of its first report.</param>
/// <param name="At">The time of that message or report.</param>
/// <param name="Attempts">How many attempts have failed.</param>
internal sealed record WaitingPush(string User, string Device, string Room, long Seq, DateTimeOffset At, int Attempts)
{
    public string Service { get; init; } = "";

    /// <summary>The encrypted <see cref="PushDevice"/>; null if the user no longer has the device.</summary>
    public string? Data { get; init; }
}

/// <summary>Reads and writes the devices and their waiting pushes. Thread-safe.</summary>
internal sealed class PushStore(NodeState node) : INoticeAudience
{
    public const int DevicesMax = 20;

    private const string IsOfDevice = "user_name = @user AND device = @device";
    private const string IsSamePush = $"{IsOfDevice} AND room = @room AND seq = @seq";

    private readonly StoreReader _reader = new(node.Store, connectionsMax: 2);
    private readonly string _devices = node.Store.Table(PushTables.Devices);
    private readonly string _waiting = node.Store.Table(PushTables.Waiting);
    private readonly SqlDialect _sql = node.Store.Sql;

    /// <summary>It is set before the node serves.</summary>
    public JournalStore Writer { get; set; } = null!;

    private long Now => node.Clock.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>
    /// Adds or renews a device, which then belongs to this user alone. Returns false if they have too many.
    /// </summary>
    public async Task<bool> TrySaveAsync(
        string user,
        PushDevice device,
        string service,
        PushKey key,
        DateTimeOffset until,
        bool isAdmin
    )
    {
        var id = PushDevice.IdOf(device.Endpoint);
        (string, object)[] owned = [("id", id), ("user", user)];
        StoreStatement[] statements =
        [
            new($"DELETE FROM {_devices} WHERE id = @id", ("id", id)),
            new(
                $"DELETE FROM {_devices} WHERE user_name = @user AND (keep_until < @now OR key_number <> @key)",
                ("user", user),
                ("now", Now),
                ("key", key.Number)
            ),
            new(
                $"""
                INSERT INTO {_devices}(id, user_name, service, key_number, data, keep_until, is_admin)
                SELECT @id, @user, @service, @key, @data, @until, @admin
                WHERE (SELECT count(*) FROM {_devices} WHERE user_name = @user) < {DevicesMax}
                ON CONFLICT (id) DO UPDATE SET user_name = @user, data = @data, keep_until = @until, is_admin = @admin
                """,
                [
                    .. owned,
                    ("service", service),
                    ("key", key.Number),
                    ("data", key.Box.Encrypt(device.Encode())),
                    ("until", until.ToUnixTimeMilliseconds()),
                    ("admin", isAdmin ? 1 : 0),
                ]
            ),
        ];
        await WriteAsync(CancellationToken.None, statements).ConfigureAwait(false);
        return await _reader
            .RunAsync(new($"SELECT 1 FROM {_devices} WHERE id = @id AND user_name = @user", owned), rows =>
                rows.ReadAsync()
            )
            .ConfigureAwait(false);
    }

    /// <summary>Forgets a device. With <paramref name="data"/>, it stays if it has subscribed again since.</summary>
    public Task RemoveAsync(string user, string device, string? data, CancellationToken cancel) =>
        WriteAsync(
            cancel,
            new StoreStatement(
                $"DELETE FROM {_devices} WHERE id = @id AND user_name = @user AND (@data = '' OR data = @data)",
                ("id", device),
                ("user", user),
                ("data", data ?? "")
            )
        );

    public Task TrimAsync(CancellationToken stop) =>
        WriteAsync(stop, new StoreStatement($"DELETE FROM {_devices} WHERE keep_until < @now", ("now", Now)));

    public async Task<bool> IsEmptyAsync() =>
        !await _reader
            .RunAsync(new($"SELECT 1 FROM {_devices} LIMIT 1") { IsLookup = true }, rows => rows.ReadAsync())
            .ConfigureAwait(false);

    public Task<List<string>> NarrowAsync(List<string> users)
    {
        var select = $"SELECT DISTINCT user_name FROM {_devices} WHERE {_sql.Among("user_name", "users")}";
        return _reader.ReadAsync(
            new(select, ("users", _sql.List(users))) { IsLookup = true, ForcesIndex = true },
            row => row.GetString(0)
        );
    }

    /// <summary>
    /// A newer notice replaces one that waits, but keeps the pause that the push service has asked for.
    /// </summary>
    public Task EnqueueAsync(UnreadNotice notice, CancellationToken cancel) =>
        WriteAsync(
            cancel,
            new StoreStatement(
                $"""
                INSERT INTO {_waiting}(user_name, device, room, seq, at, due, attempts)
                SELECT user_name, id, @room, @seq, @at, @now, 0 FROM {_devices}
                WHERE user_name = @user
                ON CONFLICT (user_name, device, room) DO UPDATE SET seq = @seq, at = @at
                """,
                ("user", notice.User),
                ("room", RoomJournal.IdOf(notice.Room.Room)),
                ("seq", notice.Message.Seq),
                ("at", notice.Message.At.ToUnixTimeMilliseconds()),
                ("now", Now)
            )
        );

    /// <summary>Adds a push for each device of some moderators and of all admins, unless one waits already.</summary>
    public Task EnqueueAsync(Report report, List<string> moderators, TimeSpan delay, CancellationToken cancel) =>
        WriteAsync(
            cancel,
            new StoreStatement(
                $"""
                INSERT INTO {_waiting}(user_name, device, room, seq, at, due, attempts)
                SELECT user_name, id, '', @id, @at, @due, 0 FROM {_devices}
                WHERE (is_admin = 1 OR {_sql.Among("user_name", "moderators")}) AND user_name <> @reporter
                ON CONFLICT DO NOTHING
                """,
                ("id", report.Id),
                ("at", report.At.ToUnixTimeMilliseconds()),
                ("due", (report.At + delay).ToUnixTimeMilliseconds()),
                ("moderators", _sql.List(moderators)),
                ("reporter", report.Reporter)
            )
        );

    /// <summary>Returns the oldest due pushes, except those to some devices and services.</summary>
    public Task<List<WaitingPush>> DueAsync(
        PushKey key,
        IEnumerable<string> devices,
        IEnumerable<string> services,
        int limit
    ) =>
        _reader.ReadAsync(
            new(
                $"""
                SELECT p.user_name, p.device, p.room, p.seq, p.at, p.attempts, coalesce(d.service, ''), d.data
                FROM {_waiting} p
                LEFT JOIN {_devices} d
                    ON d.id = p.device AND d.user_name = p.user_name AND d.key_number = @key AND d.keep_until >= @now
                WHERE p.due <= @now AND NOT ({_sql.Among("p.device", "devices")})
                    AND NOT ({_sql.Among("coalesce(d.service, '')", "services")})
                ORDER BY p.due LIMIT @limit
                """,
                ("key", key.Number),
                ("now", Now),
                ("devices", _sql.List(devices)),
                ("services", _sql.List(services)),
                ("limit", limit)
            )
            {
                IsLookup = true,
                ForcesIndex = true,
            },
            row => new WaitingPush(
                row.GetString(0),
                row.GetString(1),
                row.GetString(2) is { Length: > 0 } id ? RoomJournal.RoomOf(id) : "",
                row.GetInt64(3),
                DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(4)),
                row.GetInt32(5)
            )
            {
                Service = row.GetString(6),
                Data = row.GetValue(7) as string,
            }
        );

    /// <summary>Removes a push, unless a newer notice has replaced it.</summary>
    public Task FinishAsync(WaitingPush push, CancellationToken stop) =>
        WriteAsync(stop, new StoreStatement($"DELETE FROM {_waiting} WHERE {IsSamePush}", KeyOf(push)));

    /// <summary>Delays all pushes of the device, because each would fail in the same way.</summary>
    public Task PostponeAsync(WaitingPush push, TimeSpan pause, CancellationToken stop) =>
        WriteAsync(
            stop,
            new StoreStatement(
                $"UPDATE {_waiting} SET due = @due, attempts = attempts + 1 WHERE {IsOfDevice}",
                ("user", push.User),
                ("device", push.Device),
                ("due", Now + (long)pause.TotalMilliseconds)
            )
        );

    private static (string, object)[] KeyOf(WaitingPush push) =>
        [
            ("user", push.User),
            ("device", push.Device),
            ("room", push.Room is "" ? "" : RoomJournal.IdOf(push.Room)),
            ("seq", push.Seq),
        ];

    private Task WriteAsync(CancellationToken cancel, params StoreStatement[] statements) =>
        Writer.WriteAsync(new StatementWork(statements, cancel)).WaitAsync(cancel);
}

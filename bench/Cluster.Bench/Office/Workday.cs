using System.Diagnostics;

namespace ActorCluster.Bench.Office;

/// <summary>What the users of a floor do, at fixed rates, whether the servers keep up or not.</summary>
/// <remarks>
/// Each user works at one device. Every second user has another one, on the next node, that shows no room.
/// </remarks>
internal sealed class Workday : IDisposable
{
    private const double TypingSeconds = 1;
    private const double RoomChangeSeconds = 60;
    private const double ReconnectSeconds = 600;
    private const int TickMs = 50;
    private const int StartedAtOnce = 100;

    /// <summary>A prime, so that those who act one after the other are far apart and all get their turn.</summary>
    private const long Stride = 7_919;

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(120);

    private readonly Floor _floor;
    private readonly int _rate;
    private readonly bool _movesAround;
    private readonly int[] _slots;
    private readonly Random _random = new(3);
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Queue<(double Due, int User, string Room)> _typing = new();
    private long _messages;
    private long _changes;
    private long _reconnects;
    private long _expected;

    /// <param name="floor">Who is in which room.</param>
    /// <param name="nodes">Where they connect.</param>
    /// <param name="rate">Messages a second of all users together.</param>
    /// <param name="movesAround">
    /// Users type, change rooms and reconnect. Else all stay in their first room, and only send and read.
    /// </param>
    public Workday(Floor floor, IReadOnlyList<Uri> nodes, int rate, bool movesAround)
    {
        _floor = floor;
        _rate = rate;
        _movesAround = movesAround;
        var users = Enumerable.Range(0, floor.Users).ToList();
        _slots = [.. users.Select(user => movesAround ? user : 0)];
        Devices =
        [
            .. users.Select(user => DeviceOf(user, user)),
            .. users.Where(HasSecondDevice).Select(user => DeviceOf(user, user + 1)),
        ];

        Device DeviceOf(int user, int node) =>
            new(Floor.NameOf(user), floor.WatchedBy(user), nodes, node % nodes.Count);
    }

    /// <summary>First the one of each user.</summary>
    public IReadOnlyList<Device> Devices { get; }

    public long Delivered => Sum(page => page.Delivered);

    public List<Rejected> Rejections => [.. Devices.SelectMany(device => device.Use(page => page.Rejections.ToList()))];

    /// <summary>Deliveries that are due and have not come. None is due for a rejected message.</summary>
    public long Missing =>
        Interlocked.Read(ref _expected)
        - Delivered
        - Rejections.Sum(rejected => rejected.MessageTo is { } room ? DevicesIn(room) : 0);

    public long Sum(Func<Page, long> count) => Devices.Sum(device => device.Use(count));

    /// <summary>Everybody opens the page, and then a room.</summary>
    public async Task ArriveAsync()
    {
        foreach (var some in Devices.Chunk(StartedAtOnce))
        {
            foreach (var device in some)
                device.Start();
            await SettleAsync(some).ConfigureAwait(false);
        }

        foreach (var (user, slot) in _slots.Index())
            Devices[user].Use(page => page.Open(_floor.RoomOf(user, slot)));
        await SettleAsync(Devices).ConfigureAwait(false);
    }

    /// <summary>Makes all devices listeners, or pages again.</summary>
    public Task ListenAsync(bool onlyListen)
    {
        foreach (var device in Devices)
            device.Use(page => page.Listen(onlyListen));
        return SettleAsync(Devices);
    }

    /// <summary>Works until it is stopped, and then waits until all is delivered or nothing has come for 10 s.</summary>
    public async Task WorkAsync(CancellationToken stop)
    {
        await Task
            .Factory.StartNew(
                () => Work(stop),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .ConfigureAwait(false);
        await SettleAsync(Devices).ConfigureAwait(false);
        for (var before = -1L; Missing is > 0 and var missing && missing != before; before = missing)
        {
            for (var looks = 0; looks < 20 && Missing == missing; looks++)
                await Task.Delay(500, CancellationToken.None).ConfigureAwait(false);
        }
    }

    /// <summary>Nobody does anything, but the pages' timers run.</summary>
    public async Task KeepSilentAsync(double seconds)
    {
        for (var end = _clock.Elapsed.TotalSeconds + seconds; _clock.Elapsed.TotalSeconds < end; )
        {
            // Each page has its own timer of a second, so their checks must not leave in one burst.
            foreach (var some in Devices.Chunk(Math.Max(1, Devices.Count / 200)))
            {
                Tick(some);
                await Task.Delay(4).ConfigureAwait(false);
            }
        }
    }

    public void Dispose()
    {
        foreach (var device in Devices)
            device.Dispose();
    }

    private static bool HasSecondDevice(int user) => user / 20 % 2 == user % 2; // Evenly among those who have the same slot open.

    private void Work(CancellationToken stop)
    {
        var began = _clock.Elapsed.TotalSeconds;
        var before = (Messages: _messages, Changes: _changes, Reconnects: _reconnects);
        var movesAround = _movesAround && !Devices[0].Use(page => page.OnlyListens);
        for (var tickAtMs = 0L; !stop.IsCancellationRequested; Thread.Sleep(2)) // Timers are too coarse: they would send in bursts.
        {
            var now = _clock.Elapsed.TotalSeconds;
            var passed = now - began;
            while (_messages - before.Messages < passed * _rate)
                BeginMessage(now);
            while (_typing.TryPeek(out var next) && next.Due <= now)
                Say(_typing.Dequeue());
            while (movesAround && _changes - before.Changes < passed * _floor.Users / RoomChangeSeconds)
                ChangeRoom();
            while (movesAround && _reconnects - before.Reconnects < passed * Devices.Count / ReconnectSeconds)
                Devices[Next(ref _reconnects, Devices.Count)].Reconnect();
            if (_clock.ElapsedMilliseconds < tickAtMs)
                continue;
            tickAtMs = _clock.ElapsedMilliseconds + TickMs;
            Tick(Devices);
        }

        _typing.Clear();
    }

    private void BeginMessage(double now)
    {
        var user = Next(ref _messages, _floor.Users);
        var room = _floor.RoomOf(user, _slots[user]);
        if (_movesAround)
            Devices[user].Use(page => page.Type(room));
        _typing.Enqueue((now + TypingSeconds, user, room));
    }

    private void Say((double Due, int User, string Room) typed)
    {
        var members = _floor.Members[typed.Room];
        var text = UnreadHistory.TextIn(members, _random);
        Interlocked.Add(ref _expected, DevicesIn(typed.Room));
        Devices[typed.User].Use(page => page.Say(typed.Room, text));
    }

    private int DevicesIn(string room) => _floor.Members[room].Length + _floor.Members[room].Count(HasSecondDevice);

    private void ChangeRoom()
    {
        var user = (Next(ref _changes, _floor.Users) + (_floor.Users / 2)) % _floor.Users;
        var room = _floor.RoomOf(user, ++_slots[user]);
        Devices[user].Use(page => page.Open(room));
    }

    private static int Next(ref long turn, int count) => (int)(turn++ * Stride % count);

    private void Tick(IEnumerable<Device> devices)
    {
        var now = _clock.ElapsedMilliseconds;
        Action<Page> tick = page => page.Tick(now);
        foreach (var device in devices)
            device.Use(tick);
    }

    private async Task SettleAsync(IReadOnlyList<Device> devices)
    {
        var began = _clock.Elapsed;
        for (var busy = devices.ToList(); busy.Count > 0; busy.RemoveAll(device => device.Use(page => page.IsSettled)))
        {
            if (busy.Find(device => device.Failure is not null) is { } broken)
                throw new InvalidOperationException("A page did not understand the server.", broken.Failure);
            if (_clock.Elapsed - began > s_patience)
                throw new TimeoutException($"{busy.Count} pages had no answer within {s_patience.TotalSeconds} s.");
            await Task.Delay(5).ConfigureAwait(false);
            Tick(busy);
        }
    }
}

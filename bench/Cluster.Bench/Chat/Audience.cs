using System.Diagnostics;
using System.Globalization;
using System.Net.WebSockets;
using System.Text;

namespace ActorCluster.Bench.Chat;

/// <summary>
/// Rooms of WebSocket clients, spread over the nodes. A message counts for each client that it reaches.
/// </summary>
internal sealed class Audience : IDisposable
{
    private static readonly TimeSpan SilentFor = TimeSpan.FromSeconds(5);

    private readonly Member[] _members;
    private readonly Shape _shape;
    private readonly Dialect _dialect;
    private volatile bool _isFlooding;
    private long _said;
    private long _busy;
    private long _failed;

    private Audience(Dialect dialect, Shape shape)
    {
        _dialect = dialect;
        _shape = shape;
        _members = new Member[shape.Rooms * shape.Members];
    }

    private int Members => _shape.Members;

    private long Delivered => _members.Sum(m => m.Delivered);

    public static async Task<Audience> GatherAsync(Dialect dialect, IReadOnlyList<Uri> nodes, Shape shape)
    {
        var audience = new Audience(dialect, shape);
        await Parallel
            .ForAsync(0, audience._members.Length, new ParallelOptions { MaxDegreeOfParallelism = 10 }, async (i, _) =>
            {
                var node = nodes[(i / shape.Rooms + i % shape.Rooms) % nodes.Count];
                var socket = await dialect.ConnectAsync(node, $"user{i}", audience.RoomOf(i)).ConfigureAwait(false);
                audience._members[i] = new Member(audience, i, socket);
            })
            .ConfigureAwait(false);
        return audience;
    }

    /// <summary>As fast as it goes: each speaker says his next message when he is shown his last.</summary>
    public Task<Turn> FloodAsync(int speakers, double seconds, int[] servers) => MeasureAsync(servers, async () =>
        {
            _isFlooding = true;
            foreach (var member in _members.Take(Math.Min(speakers, _shape.SpeakersMax)))
                await member.SayAsync().ConfigureAwait(false);
            await Task.Delay(TimeSpan.FromSeconds(seconds)).ConfigureAwait(false);
            _isFlooding = false;
        });

    /// <summary>
    /// So many deliveries a second, whether the servers keep up or not. Latency counts from when a message was due.
    /// </summary>
    /// <param name="deliveries">A second.</param>
    /// <param name="seconds">For how long.</param>
    /// <param name="servers">Processes whose CPU time counts.</param>
    /// <param name="senders">
    /// Threads that send. On busy cores one gets too little time, and its own delay counts as latency.
    /// </param>
    public async Task<Turn> PaceAsync(double deliveries, double seconds, int[] servers, int senders = 1)
    {
        var delays = Enumerable.Range(0, senders).Select(_ => new Latencies()).ToList();
        var turn = await MeasureAsync(servers, () =>
            {
                var started = Stopwatch.GetTimestamp();
                return Task.WhenAll(
                    Enumerable
                        .Range(0, senders)
                        .Select(sender =>
                            Task.Factory.StartNew(() => Send(sender, started), TaskCreationOptions.LongRunning)
                        )
                );
            })
            .ConfigureAwait(false);
        return turn with { SenderDelayUs = Latencies.Percentile(delays, 0.5) };

        void Send(int sender, long started)
        {
            var own = _members.Where((_, number) => number % senders == sender).ToList();

            // The clock is read for each message: a sender that has fallen behind must still end on time.
            for (var said = 0; Stopwatch.GetElapsedTime(started).TotalSeconds is var passed && passed < seconds; )
            {
                var due = ((said * (double)senders) + sender) * Members / deliveries;
                if (due > passed)
                {
                    Thread.Sleep(1); // Timers are too coarse: they would send in bursts.
                    continue;
                }

                delays[sender].Add((long)((passed - due) * Stopwatch.Frequency));
                own[said++ % own.Count].SayAsync(started + (long)(due * Stopwatch.Frequency)).AsTask().Wait();
            }
        }
    }

    public void Dispose()
    {
        foreach (var member in _members)
            member.Socket.Dispose();
    }

    public string RoomOf(int member) => $"room{member % _shape.Rooms}";

    /// <summary>
    /// The window closes when all that was accepted has reached everybody, or nothing arrives any more.
    /// </summary>
    private async Task<Turn> MeasureAsync(int[] servers, Func<Task> talk)
    {
        foreach (var member in _members)
            member.Waits = new Latencies();
        var framesBefore = _members.Sum(m => m.Frames);
        (_said, _busy, _failed) = (0, 0, 0);
        var (before, own, close) = (Delivered, Environment.CpuUsage.TotalTime, Window.Open(servers));
        await talk().ConfigureAwait(false);
        var ended = Stopwatch.GetTimestamp();
        for (
            var (seen, seenAt) = (before, ended);
            Missing() > 0 && Stopwatch.GetElapsedTime(seenAt) < SilentFor;
            await Task.Delay(2).ConfigureAwait(false)
        )
            if (Delivered is var now && now != seen)
                (seen, seenAt) = (now, Stopwatch.GetTimestamp());
        var (window, clients, waits) = (
            close(Delivered - before),
            Environment.CpuUsage.TotalTime - own,
            _members.Select(m => m.Waits).ToList()
        );
        return new Turn(
            window,
            clients.TotalMicroseconds / window.Operations,
            Latencies.Percentile(waits, 0.5),
            Latencies.Percentile(waits, 0.99)
        )
        {
            DeliveriesPerFrame = window.Operations / (_members.Sum(m => m.Frames) - framesBefore),
            Said = _said,
            Busy = _busy,
            Failed = _failed,
            KeptUp = Missing() <= 0 && _busy + _failed == 0 && Stopwatch.GetElapsedTime(ended) < SilentFor,
        };

        long Missing() =>
            ((Interlocked.Read(ref _said) - Interlocked.Read(ref _busy) - Interlocked.Read(ref _failed)) * Members)
            - (Delivered - before);
    }

    /// <summary>
    /// Deliveries in a window, what of the CPU for each was the clients', and the time from saying to delivery.
    /// </summary>
    internal sealed record Turn(Window Window, double ClientUs, double P50Us, double P99Us)
    {
        /// <summary>How well the servers batch. A frame is one write to a socket.</summary>
        public double DeliveriesPerFrame { get; init; }

        public long Said { get; init; }

        /// <summary>
        /// The median time by which a paced message left later than it was due. It is a part of the latency.
        /// </summary>
        public double SenderDelayUs { get; init; }

        /// <summary>Messages that were rejected as <c>Busy</c>, with a time to wait.</summary>
        public long Busy { get; init; }

        /// <summary>Messages that met with any other error, or a closed connection.</summary>
        public long Failed { get; init; }

        /// <summary>All that was said has reached everybody, within seconds.</summary>
        public bool KeptUp { get; init; }
    }

    private sealed class Member
    {
        private readonly Audience _audience;
        private readonly int _number;
        private readonly byte[] _own;
        private long _id = 1;

        public Member(Audience audience, int number, WebSocket socket)
        {
            (_audience, _number, Socket, _own) = (audience, number, socket, Encoding.ASCII.GetBytes($"{number:0000}"));
            _ = Task.Run(ReadAsync);
        }

        public WebSocket Socket { get; }

        private int TextCharacters => _audience._shape.TextCharacters;

        public long Delivered { get; private set; }

        public long Frames { get; private set; }

        public Latencies Waits { get; set; } = new();

        /// <summary>A text begins with a sign that nothing else has, its speaker and its time.</summary>
        public async ValueTask SayAsync(long? due = null)
        {
            Interlocked.Increment(ref _audience._said);
            var text = $"~{_number:0000}{due ?? Stopwatch.GetTimestamp():x16}".PadRight(TextCharacters, 'x');
            var frame = _audience._dialect.Say(Interlocked.Increment(ref _id), _audience.RoomOf(_number), text);
            try
            {
                await Socket
                    .SendAsync(Encoding.UTF8.GetBytes(frame).AsMemory(), WebSocketMessageType.Text, true, default)
                    .ConfigureAwait(false);
            }
            catch (WebSocketException)
            {
                Interlocked.Increment(ref _audience._failed); // A server that cannot keep up may close connections.
            }
        }

        private async Task ReadAsync()
        {
            for (var (buffer, length) = (new byte[4_096], 0); Socket.State == WebSocketState.Open; )
            {
                if (length == buffer.Length)
                    Array.Resize(ref buffer, 2 * length);
                var part = await Socket.ReceiveAsync(buffer.AsMemory(length), default).ConfigureAwait(false);
                length += part.Count;
                if (!part.EndOfMessage)
                    continue;
                Frames++;
                if (IsRejection(buffer.AsSpan(0, length), out var waitMs))
                    _ = RetryAsync(waitMs);
                else if (Take(buffer.AsSpan(0, length)) && _audience._isFlooding)
                    await SayAsync().ConfigureAwait(false);
                length = 0;
            }
        }

        /// <summary>A speaker of a flood goes on after the time that the server names.</summary>
        private async Task RetryAsync(int? waitMs)
        {
            Interlocked.Increment(ref waitMs is null ? ref _audience._failed : ref _audience._busy);
            if (!_audience._isFlooding)
                return;
            await Task.Delay(waitMs ?? 100).ConfigureAwait(false);
            if (_audience._isFlooding)
                await SayAsync().ConfigureAwait(false);
        }

        private static bool IsRejection(ReadOnlySpan<byte> frame, out int? busyForMs)
        {
            busyForMs = null;
            if (!frame.StartsWith("{\"op\":\"err\""u8))
                return false;
            var field = "\"afterMs\":"u8;
            if (frame.IndexOf("\"code\":\"Busy\""u8) > 0 && frame.IndexOf(field) is > 0 and var at)
                busyForMs = int.Parse(frame[(at + field.Length)..^1], CultureInfo.InvariantCulture);
            return true;
        }

        /// <summary>True if his own was among them.</summary>
        private bool Take(ReadOnlySpan<byte> frame)
        {
            var hasOwn = false;
            for (int at; (at = frame.IndexOf((byte)'~') + 1) > 0; frame = frame[(at + TextCharacters - 1)..])
            {
                hasOwn |= frame[at..].StartsWith(_own);
                // A sample keeps the clients cheap in a flood; a paced load has too few deliveries for that.
                if ((Delivered++ + _number / _audience._shape.Rooms) % 16 != 0 && _audience._isFlooding)
                    continue;
                Waits.Add(
                    Stopwatch.GetTimestamp()
                        - long.Parse(frame.Slice(at + 4, 16), NumberStyles.HexNumber, CultureInfo.InvariantCulture)
                );
            }
            return hasOwn;
        }
    }
}

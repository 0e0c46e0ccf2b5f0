using System.Diagnostics;
using System.Globalization;
using ActorCluster.Client;
using ActorCluster.Demo.Checking;

namespace ActorCluster.Bench;

/// <summary>
/// Users who talk without a break, each alone in a room and spread over the nodes, while something happens to these.
/// </summary>
internal sealed class Speakers : IAsyncDisposable
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(50);
    private readonly CancellationTokenSource _enough = new();
    private readonly Speaker[] _speakers;
    private Speaker[] _counted;
    private Task _talking = Task.CompletedTask;
    private bool _isDisposed;

    private Speakers(Speaker[] speakers) => _speakers = _counted = speakers;

    /// <summary>Calls that ended with an error.</summary>
    public int Errors => _speakers.Sum(s => s.Errors);

    /// <summary>How many talk by way of a node.</summary>
    public int CountAt(string node) => _speakers.Count(s => s.Node == node);

    /// <summary>All are in their rooms and talk when this returns.</summary>
    public static async Task<Speakers> BeginAsync(IReadOnlyList<Uri> nodes, int count)
    {
        var speakers = new Speakers([
            .. Enumerable
                .Range(0, count)
                .Select(i => new Speaker(i, [.. nodes.Select((_, n) => nodes[(i + n) % nodes.Count])])),
        ]);
        foreach (var speaker in speakers._speakers)
            await speaker.JoinAsync().ConfigureAwait(false);
        speakers._talking = Task.WhenAll(
            speakers._speakers.Select(s => Task.Run(() => s.TalkAsync(speakers._enough.Token)))
        );
        return speakers;
    }

    /// <summary>Waits are measured from now on: of a call that is under way, what is left of its wait.</summary>
    /// <param name="except">A node whose users do not count; null: all count.</param>
    public void Mark(string? except = null)
    {
        _counted = [.. _speakers.Where(s => s.Node != except)];
        foreach (var speaker in _speakers)
            speaker.Mark();
    }

    /// <summary>Waits until everybody was answered so many times since <see cref="Mark"/>.</summary>
    /// <exception cref="TimeoutException">Who was not.</exception>
    public async Task AnsweredAsync(int times, TimeSpan limit)
    {
        var started = Stopwatch.GetTimestamp();
        while (Array.Find(_counted, s => s.Answers < times) is { } silent)
        {
            if (Stopwatch.GetElapsedTime(started) > limit)
                throw new TimeoutException(
                    $"{silent.Room} has answered {silent.Answers} times within {limit.TotalSeconds} s; {times} were expected."
                );
            await Task.Delay(5).ConfigureAwait(false);
        }
    }

    /// <summary>The longest wait in each room since <see cref="Mark"/>, in milliseconds, ascending.</summary>
    public IReadOnlyList<double> LongestMs() => [.. _counted.Select(s => s.Longest.TotalMilliseconds).Order()];

    /// <summary>No further message; returns when those under way are answered.</summary>
    public async Task EndAsync()
    {
        await _enough.CancelAsync().ConfigureAwait(false);
        await _talking.ConfigureAwait(false);
    }

    /// <summary>
    /// Messages that were acknowledged and are not in the store, or are there twice. To be called after
    /// <see cref="EndAsync"/>.
    /// </summary>
    public long Lost(IReadOnlyDictionary<string, RoomJournal> journals) =>
        _speakers.Sum(s =>
            journals.TryGetValue(s.Room, out var journal)
                ? Math.Abs(journal.Messages - s.Said) + journal.Gaps + journal.RepeatedCommands
                : s.Said
        );

    /// <summary>Disconnects them. A second call does nothing.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_isDisposed)
            return;
        _isDisposed = true;
        await _enough.CancelAsync().ConfigureAwait(false);
        foreach (var speaker in _speakers)
            await speaker.DisposeAsync().ConfigureAwait(false);
        await _talking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _enough.Dispose();
    }

    private sealed class Speaker : IAsyncDisposable
    {
        private readonly ClusterClient _client;
        private readonly Lock _lock = new();
        private long _marked = Stopwatch.GetTimestamp();

        public Speaker(int number, IReadOnlyList<Uri> nodes)
        {
            Room = string.Create(CultureInfo.InvariantCulture, $"spoken-{number}");
            _client = new ClusterClient(
                new ClusterClientOptions
                {
                    Hosts = nodes,
                    User = string.Create(CultureInfo.InvariantCulture, $"speaker{number}"),
                }
            );
        }

        public string Room { get; }

        public string Node => _client.Node;

        public int Said { get; private set; }

        public int Answers { get; private set; }

        public int Errors { get; private set; }

        public TimeSpan Longest { get; private set; }

        public async Task JoinAsync()
        {
            await _client.ConnectAsync().ConfigureAwait(false);
            await _client.JoinAsync(Room).WaitAsync(TimeSpan.FromSeconds(30)).ConfigureAwait(false);
        }

        public void Mark()
        {
            lock (_lock)
                (_marked, Answers, Longest) = (Stopwatch.GetTimestamp(), 0, TimeSpan.Zero);
        }

        public async Task TalkAsync(CancellationToken enough)
        {
            while (!enough.IsCancellationRequested)
            {
                var asked = Stopwatch.GetTimestamp();
                try
                {
                    await _client.SayAsync(Room, "Is anybody there?", CancellationToken.None).ConfigureAwait(false);
                    Answered(asked);
                }
                catch (ClusterClientException)
                {
                    Errors++;
                }
                await Task.Delay(Between, enough).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        public ValueTask DisposeAsync() => _client.DisposeAsync();

        private void Answered(long asked)
        {
            lock (_lock)
            {
                Said++;
                Answers++;
                if (Stopwatch.GetElapsedTime(Math.Max(asked, _marked)) is var wait && wait > Longest)
                    Longest = wait;
            }
        }
    }
}

using System.Collections.Concurrent;
using System.Globalization;
using ActorCluster.Demo.Histories;
using ActorCluster.Demo.Replay;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>Users who talk whatever happens, and write down what they did and saw.</summary>
internal sealed class Crowd : IAsyncDisposable
{
    public static readonly TimeSpan SilenceLimit = TimeSpan.FromSeconds(3);

    private const int PipelineMax = 4;
    private readonly List<User> _users = [];
    private readonly CancellationTokenSource _enough = new();
    private Task _talking = Task.CompletedTask;

    public ObservedRows Observed { get; } = new(TimeProvider.System);

    public IReadOnlyList<ClientHistory> Histories => [.. _users.Select(u => u.History)];

    public TimeSpan LongestWait => _users.Max(u => u.LongestWait);

    /// <summary>Commands that ended with an error, in words.</summary>
    public ConcurrentQueue<string> Errors { get; } = [];

    /// <summary>All users are in their rooms and talk. Their first node is another for each.</summary>
    public static async Task<Crowd> GatherAsync(
        IReadOnlyList<Uri> hosts,
        int users,
        TimeSpan pause,
        bool isImpatient = true,
        string? userHeader = null
    )
    {
        var crowd = new Crowd();
        for (var i = 0; i < users; i++)
        {
            var user = new User(
                i,
                [.. hosts.Select((_, n) => hosts[(i + n) % hosts.Count])],
                crowd,
                isImpatient ? SilenceLimit : null,
                userHeader
            );
            crowd._users.Add(user);
            await user.JoinAsync();
        }
        crowd._talking = Task.WhenAll(
            crowd._users.Select(u => Task.Run(() => u.TalkAsync(pause, crowd._enough.Token)))
        );
        return crowd;
    }

    /// <summary>
    /// Waits until every user was answered, in each of his rooms, to what he said after a moment, and waits for nothing
    /// that is older.
    /// </summary>
    /// <param name="since">The moment, as a timestamp.</param>
    /// <param name="limit">How long to wait.</param>
    /// <returns>From the moment to the last user's answer; null if it did not come in time.</returns>
    public async Task<TimeSpan?> RecoveredAsync(long since, TimeSpan limit)
    {
        while (true)
        {
            if (_users.All(u => u.IsServed(since)))
                return TimeProvider.System.GetElapsedTime(since);
            if (TimeProvider.System.GetElapsedTime(since) > limit)
                return null;
            await Task.Delay(10);
        }
    }

    /// <summary>The names of the nodes to which users are connected.</summary>
    public HashSet<string> Nodes => [.. _users.Select(u => u.Node)];

    public void ForgetWaits() => _users.ForEach(u => u.LongestWait = TimeSpan.Zero);

    /// <summary>Who waits, for what and where.</summary>
    public string Describe(long since) =>
        string.Join("; ", _users.Where(u => !u.IsServed(since)).Select(u => u.Describe()));

    /// <summary>No new message; waits for the answers of those under way.</summary>
    /// <returns>Whether all came in time.</returns>
    public async Task<bool> StopTalkingAsync(TimeSpan limit)
    {
        await _enough.CancelAsync();
        return await Task.WhenAny(_talking, Task.Delay(limit)) == _talking;
    }

    /// <summary>Waits until everybody was delivered all there is.</summary>
    public async Task<bool> ReachAsync(IReadOnlyDictionary<string, long> heads, TimeSpan limit)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (!_users.All(u => u.History.ReachedHeads(heads)))
        {
            if (TimeProvider.System.GetElapsedTime(started) > limit)
                return false;
            await Task.Delay(50);
        }
        return true;
    }

    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        await Task.WhenAll(_users.Select(u => u.DisposeAsync().AsTask()));
        await _talking.ContinueWith(static _ => { }, TaskScheduler.Default); // Its errors are noted one by one.
    }

    private sealed class User : IAsyncDisposable
    {
        private readonly ConcurrentDictionary<int, long> _pending = [];
        private readonly ConcurrentDictionary<string, long> _answered = [];
        private readonly SemaphoreSlim _pipeline = new(PipelineMax);
        private readonly ClusterChatClient _client;
        private readonly string[] _rooms;
        private readonly Crowd _crowd;
        private long _answeredAt;

        public User(int number, IReadOnlyList<Uri> hosts, Crowd crowd, TimeSpan? silenceLimit, string? userHeader)
        {
            _crowd = crowd;
            var name = string.Create(CultureInfo.InvariantCulture, $"user{number}");
            _rooms = ["all", string.Create(CultureInfo.InvariantCulture, $"pair{number / 2}"), $"of-{name}"];
            // As the sample names a proxy's users.
            History = new(userHeader is null ? name : $"@{name}", crowd.Observed);
            _client = new(name, hosts, History, static _ => { }, silenceLimit, userHeader);
        }

        public ClientHistory History { get; }

        public TimeSpan LongestWait { get; set; }

        public string Node => _client.Node;

        public async Task JoinAsync()
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
            await _client.ConnectAsync(limit.Token);
            foreach (var room in _rooms)
                History.Join(room, await _client.JoinAsync(room, limit.Token));
        }

        public async Task TalkAsync(TimeSpan pause, CancellationToken enough)
        {
            var underWay = new List<Task>();
            for (var i = 0; !enough.IsCancellationRequested; i++)
            {
                await _pipeline.WaitAsync(CancellationToken.None);
                underWay.RemoveAll(static t => t.IsCompleted);
                underWay.Add(
                    SayAsync(
                        _rooms[i % _rooms.Length],
                        string.Create(CultureInfo.InvariantCulture, $"{History.User} says {i}")
                    )
                );
                await Task.Delay(pause, CancellationToken.None);
            }
            await Task.WhenAll(underWay);
        }

        /// <summary>
        /// Whether each room has answered to what it said after a moment, and it waits for nothing that is older.
        /// </summary>
        public bool IsServed(long since) =>
            _rooms.All(room => _answered.GetValueOrDefault(room) > since) && _pending.Values.All(sent => sent > since);

        public string Describe() =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"{History.User} at {_client.Node} waits for {_pending.Count}, the oldest {(_pending.IsEmpty ? 0 : TimeProvider.System.GetElapsedTime(_pending.Values.Min()).TotalSeconds):0.0} s; last answer {(TimeProvider.System.GetElapsedTime(_answeredAt).TotalSeconds):0.0} s ago"
            );

        public ValueTask DisposeAsync() => _client.DisposeAsync();

        private async Task SayAsync(string room, string text)
        {
            var sent = TimeProvider.System.GetTimestamp();
            var place = History.Send(room, text);
            _pending[place] = sent;
            try
            {
                History.Acknowledge(place, await _client.SayAsync(room, text, CancellationToken.None));
                var now = TimeProvider.System.GetTimestamp();
                Volatile.Write(ref _answeredAt, now);
                _answered[room] = sent;
                if (TimeProvider.System.GetElapsedTime(sent, now) is var wait && wait > LongestWait)
                    LongestWait = wait;
            }
            catch (Exception cause)
            {
                // Without an answer it stays unknown in the history: allowed in the store, or not.
                if (_crowd.Errors.Count < 1_000)
                    _crowd.Errors.Enqueue($"{History.User} in {room}: {cause.Message}");
            }
            finally
            {
                _pending.TryRemove(place, out _);
                _pipeline.Release();
            }
        }
    }
}

using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Reads the lists of rooms for clients, one at a time for each user, and more slowly for a user who asks all the time.</summary>
/// <remarks>
/// Thread-safe. A user's connections share a read that has not begun, so no answer is older than its question. Each connection
/// waits for one page and one entry at most, which bounds the queue.
/// </remarks>
/// <param name="read">Returns null if the database is unavailable.</param>
/// <param name="time">For the pauses between reads.</param>
internal sealed class ListReader(Func<string, ListPart, Task<IReadOnlyList<OwnRoom>?>> read, TimeProvider time)
{
    private static readonly TimeSpan s_perRead = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_perEntry = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan s_credit = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, Asker> _users = new(StringComparer.Ordinal);
    private TimeSpan _tidiedAt;

    private TimeSpan Now => time.GetElapsedTime(0);

    public Task<IReadOnlyList<OwnRoom>?> ReadAsync(string user, ListPart part)
    {
        Asker? asker;
        Question question;
        lock (_users)
        {
            Tidy();
            if (!_users.TryGetValue(user, out asker))
                _users[user] = asker = new Asker();
            if (asker.Waiting.Find(waiting => waiting.Part == part) is { } same)
                return same.Task;
            asker.Waiting.Add(question = new Question(part));
            if (asker.IsReading)
                return question.Task;
            asker.IsReading = true;
        }

        _ = RunAsync(user, asker);
        return question.Task;
    }

    private async Task RunAsync(string user, Asker asker)
    {
        for (var hasMore = true; hasMore; )
        {
            if (asker.Pace.WaitAt(Now) is { Ticks: > 0 } pause)
                await Task.Delay(pause, time).ConfigureAwait(false);
            Question question;
            lock (_users)
            {
                question = asker.Waiting[0];
                asker.Waiting.RemoveAt(0);
            }

            var entries = await AnswerAsync(user, question).ConfigureAwait(false);
            lock (_users)
            {
                asker.Pace.Charge(s_perRead + (entries * s_perEntry), Now);
                hasMore = asker.IsReading = asker.Waiting.Count > 0;
            }
        }
    }

    /// <summary>Returns for how many entries the user is charged. The database also reads those that a page skips.</summary>
    private async Task<long> AnswerAsync(string user, Question question)
    {
        try
        {
            var rooms = await read(user, question.Part).ConfigureAwait(false);
            question.SetResult(rooms);
            return Math.Max(rooms?.Count ?? 0, Math.Min(question.Part.Skip, OwnRooms.RoomsMax));
        }
        catch (Exception cause)
        {
            question.SetException(cause);
            return 0;
        }
    }

    private void Tidy()
    {
        var now = Now;
        if (now - _tidiedAt < s_credit)
            return;
        _tidiedAt = now;
        foreach (var (user, asker) in _users)
        {
            if (!asker.IsReading && asker.Pace.IsPaid(now))
                _users.Remove(user);
        }
    }

    private sealed class Asker
    {
        public Pace Pace { get; } = new(s_credit);

        public List<Question> Waiting { get; } = [];

        public bool IsReading { get; set; }
    }

    private sealed class Question(ListPart part)
        : TaskCompletionSource<IReadOnlyList<OwnRoom>?>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public ListPart Part => part;
    }
}

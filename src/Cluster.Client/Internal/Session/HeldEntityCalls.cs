namespace ActorCluster.Client;

/// <summary>
/// The calls to entities that wait aside, in order for each entity. A call that is retried keeps its place in the
/// <see cref="CommandWindow"/>, so a failing entity would otherwise fill it. Not thread-safe.
/// </summary>
/// <param name="unanswered">The commands in the window.</param>
internal sealed class HeldEntityCalls(List<PendingCommand> unanswered)
{
    /// <summary>An entity remembers 256 commands of a client, and rejects the retry of an older one.</summary>
    private const int OvertakersMax = 255;

    private const double ShareOfAll = 3.0 / 4;
    private const double ShareOfOne = 1.0 / 2;
    private const double ShareOfRetried = 1.0 / 16;

    private readonly Dictionary<string, Queue<PendingCommand>> _calls = new(StringComparer.Ordinal);
    private readonly Queue<string> _turns = new();

    /// <summary>Keeps a command, unless it may enter a window of this size now.</summary>
    public bool TryHold(PendingCommand command, int window)
    {
        if (command.Entity is not { } entity)
            return false;
        if (!_calls.TryGetValue(entity, out var calls))
        {
            if (HasPlace(window) && Admits(entity, window))
                return false;
            _calls.Add(entity, calls = new());
            _turns.Enqueue(entity);
        }

        calls.Enqueue(command);
        return true;
    }

    /// <summary>Removes a call that may enter the window now; null if there is none. Entities take turns.</summary>
    public PendingCommand? Take(int window)
    {
        for (var left = _turns.Count; left > 0 && HasPlace(window); left--)
        {
            var entity = _turns.Dequeue();
            var call = Admits(entity, window) ? _calls[entity].Dequeue() : null;
            if (_calls[entity].Count > 0)
                _turns.Enqueue(entity);
            else
                _calls.Remove(entity);
            if (call is not null)
                return call;
        }

        return null;
    }

    public List<PendingCommand> TakeAll()
    {
        List<PendingCommand> all = [.. _turns.SelectMany(entity => _calls[entity])];
        _calls.Clear();
        _turns.Clear();
        return all;
    }

    /// <summary>Records that a command is about to enter the window.</summary>
    public void CountOvertaker(PendingCommand command)
    {
        if (command.Kind != CommandKind.EntityCommand)
            return;
        foreach (var earlier in unanswered.Where(other => other.Kind == command.Kind && other.Entity == command.Entity))
            earlier.Overtakers++;
    }

    private bool HasPlace(int window) => unanswered.Count(command => command.Entity is not null) < window * ShareOfAll;

    private bool Admits(string entity, int window)
    {
        var calls = unanswered.FindAll(command => command.Entity == entity);
        var share = calls.Exists(call => call.Rejections > 0) ? ShareOfRetried : ShareOfOne;
        return calls.Count < window * share && calls.TrueForAll(call => call.Overtakers < OvertakersMax);
    }
}

using System.Threading.Channels;

namespace ActorCluster.SignalR;

/// <summary>The subscribers to joins and leaves of connections. Each has a bounded queue. Not thread-safe.</summary>
internal sealed class Watchers
{
    /// <summary>
    /// The number of unread changes that a subscriber may have. One more ends its watch with an error.
    /// </summary>
    public const int BacklogMax = 100_000;

    private readonly Dictionary<(long Hub, string? Group), HashSet<Channel<HubChange>>> _watching = [];

    /// <summary>Adds a subscriber, and returns the channel that receives its changes.</summary>
    /// <param name="hub">The hub's key.</param>
    /// <param name="group">The group to watch, or null to watch the hub's connections.</param>
    public Channel<HubChange> Add(long hub, string? group)
    {
        var changes = Channel.CreateBounded<HubChange>(BacklogMax);
        if (!_watching.TryGetValue((hub, group), out var watchers))
            _watching[(hub, group)] = watchers = [];
        watchers.Add(changes);
        return changes;
    }

    public void Remove(long hub, string? group, Channel<HubChange> changes)
    {
        if (_watching.TryGetValue((hub, group), out var watchers) && watchers.Remove(changes) && watchers.Count == 0)
            _watching.Remove((hub, group));
    }

    public IEnumerable<string?> GetWatchedGroups(long hub) =>
        _watching.Keys.Where(key => key.Hub == hub).Select(key => key.Group);

    public void Notify(Connection connection, string? group, bool hasJoined)
    {
        if (_watching.Count == 0 || !_watching.TryGetValue((connection.Hub, group), out var watchers))
            return;
        var change = new HubChange(connection.Describe(), hasJoined);
        foreach (var changes in watchers)
        {
            if (changes.Writer.TryWrite(change))
                continue;
            changes.Writer.TryComplete(
                new IOException($"The watcher is {BacklogMax} changes behind. Start a new watch.")
            );
            watchers.Remove(changes);
        }
        if (watchers.Count == 0)
            _watching.Remove((connection.Hub, group));
    }

    public void EndAll(string reason)
    {
        foreach (var changes in _watching.Values.SelectMany(watchers => watchers))
            changes.Writer.TryComplete(new IOException(reason));
        _watching.Clear();
    }
}

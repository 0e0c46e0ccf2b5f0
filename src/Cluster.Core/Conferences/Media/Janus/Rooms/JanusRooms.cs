using System.Collections.Concurrent;

namespace ActorCluster.Media.Janus;

/// <summary>The open media rooms of this node's Janus, by name. Thread-safe.</summary>
internal sealed class JanusRooms
{
    private readonly ConcurrentDictionary<string, JanusRoom> _rooms = new(StringComparer.Ordinal);

    public ICollection<JanusRoom> All => _rooms.Values;

    /// <exception cref="MediaException">The room is not open.</exception>
    public JanusRoom this[string name] =>
        Find(name)
        ?? throw new MediaException(
            MediaFailure.NotThere,
            $"Media room {name} is not open on this node. Open it first."
        );

    public JanusRoom? Find(string name) => _rooms.GetValueOrDefault(name);

    public JanusRoom GetOrAdd(string name, Func<string, JanusRoom> create) => _rooms.GetOrAdd(name, create);

    public void Remove(string name, JanusRoom room) => _rooms.TryRemove(KeyValuePair.Create(name, room));

    /// <summary>Removes all rooms and marks them as lost, because Janus is gone. Returns how many there were.</summary>
    public int MarkAllLost(string reason)
    {
        var lost = 0;
        foreach (var (name, room) in _rooms)
        {
            Remove(name, room);
            room.MarkLost(reason);
            lost++;
        }
        return lost;
    }

    /// <summary>Sends a keep-alive for each room, because Janus ends a session that is idle for a minute.</summary>
    public void KeepAlive(TimeSpan timeout)
    {
        foreach (var room in All)
            _ = KeepAliveAsync(room, timeout);
    }

    private static async Task KeepAliveAsync(JanusRoom room, TimeSpan timeout)
    {
        using var limit = new CancellationTokenSource(timeout);
        try
        {
            await room.KeepAliveAsync(limit.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is MediaException or OperationCanceledException)
        {
            // The next keep-alive is still in time. If it fails too, Janus reports the session's timeout.
        }
    }
}

using System.Collections.Concurrent;

namespace ActorCluster.Media.Janus;

/// <summary>The open rooms by name.</summary>
internal sealed class JanusRooms
{
    private readonly ConcurrentDictionary<string, JanusRoom> _rooms = new(StringComparer.Ordinal);

    public ICollection<JanusRoom> All => _rooms.Values;

    /// <exception cref="MediaException">It is not there.</exception>
    public JanusRoom this[string name] =>
        Find(name)
        ?? throw new MediaException(
            MediaFailure.NotThere,
            $"Media room {name} is not open on this node. Open it first."
        );

    public JanusRoom? Find(string name) => _rooms.GetValueOrDefault(name);

    public JanusRoom GetOrAdd(string name, Func<string, JanusRoom> make) => _rooms.GetOrAdd(name, make);

    public void Remove(string name, JanusRoom room) => _rooms.TryRemove(KeyValuePair.Create(name, room));

    /// <summary>Janus is gone, and all rooms with it. Returns how many there were.</summary>
    public int Lose(string reason)
    {
        var lost = 0;
        foreach (var (name, room) in _rooms)
        {
            Remove(name, room);
            room.Lose(reason);
            lost++;
        }
        return lost;
    }

    /// <summary>Janus ends sessions from which it hears nothing for a minute.</summary>
    public void KeepAlive(TimeSpan max)
    {
        foreach (var room in All)
            _ = KeepAliveAsync(room, max);
    }

    private static async Task KeepAliveAsync(JanusRoom room, TimeSpan max)
    {
        using var limit = new CancellationTokenSource(max);
        try
        {
            await room.KeepAliveAsync(limit.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is MediaException or OperationCanceledException)
        { /* The next one comes in time; if not, Janus says so. */
        }
    }
}

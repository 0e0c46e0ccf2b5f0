using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>
/// The way from a room to those who follow it: sound, or one that loses, repeats and delays by a seed.
/// </summary>
internal sealed class Pushes(int? seed = null)
{
    private readonly Random? _random = seed is { } known ? new Random(known) : null;
    private readonly List<Action> _late = [];

    public void Send(IEntityListener listener, IReadOnlyList<RoomItem> items)
    {
        if (_random is null)
        {
            listener.OnCommitted(items);
            return;
        }
        var now = new List<Action>();
        lock (_late)
        {
            void Push() => listener.OnCommitted([.. items.Select(MemoryRoom.Copy)]);
            var fate = _random.Next(6);
            if (fate > 1)
                now.Add(Push);
            if (fate is 1 or 2)
                _late.Add(Push); // Late, or a second time.
            if (_late.Count > 0 && _random.Next(3) == 0)
            {
                var at = _random.Next(_late.Count);
                now.Add(_late[at]);
                _late.RemoveAt(at);
            }
        }
        foreach (var one in now)
            one();
    }
}

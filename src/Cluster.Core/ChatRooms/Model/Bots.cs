using System.Collections.Immutable;

namespace ActorCluster.ChatRooms;

/// <summary>The ids of the users who are programs (docs/assistants.md). Every node has the same. Thread-safe.</summary>
/// <remarks>
/// A room records what follows from being a bot as ordinary events, so its members and their roles replay to the same
/// state with any set of bots.
/// </remarks>
internal sealed class Bots
{
    private ImmutableHashSet<string> _ids = [];

    public IReadOnlyCollection<string> Ids => _ids;

    public bool Has(string user) => _ids.Contains(user);

    public void Add(string user) => ImmutableInterlocked.Update(ref _ids, ids => ids.Add(user));
}

using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>The ids that were erased a moment ago. A node keeps no items with their content in memory.</summary>
/// <remarks>
/// A room's notification or a read of the journal that began before an erasure may arrive after it. Such an item cannot be told
/// from one of the id's next owner, so readers get both from the journal. Thread-safe.
/// </remarks>
internal sealed class RecentErasures
{
    /// <summary>Longer than a statement may run, or a link may stall before a node is downed.</summary>
    private static readonly TimeSpan s_keptFor = TimeSpan.FromMinutes(2);

    private ImmutableDictionary<string, long> _erasedAt = ImmutableDictionary<string, long>.Empty;
    private int _count;

    /// <summary>Changes with each erasure.</summary>
    public int Count => Volatile.Read(ref _count);

    public void Add(string user)
    {
        ImmutableInterlocked.Update(ref _erasedAt, known => known.SetItem(user, Stopwatch.GetTimestamp()));
        Interlocked.Increment(ref _count);
    }

    public void Expire() =>
        ImmutableInterlocked.Update(ref _erasedAt, static known =>
            known.RemoveRange(
                known.Where(erased => Stopwatch.GetElapsedTime(erased.Value) > s_keptFor).Select(erased => erased.Key)
            )
        );

    /// <summary>Whether an erasure may have changed the item's row.</summary>
    public bool Concern(RoomItem item) =>
        item.Event switch
        {
            SaidEvent said => Has(said.User) || said.Reactions.Any(reaction => reaction.Users.Any(Has)),
            EditedEvent or ReactedEvent or CreatedEvent or ManagedEvent => Has(item.Event.User),
            _ => false,
        };

    public bool ConcernAny(IReadOnlyList<EntityItem> items) =>
        !Volatile.Read(ref _erasedAt).IsEmpty && items.Cast<RoomItem>().Any(Concern);

    private bool Has(string user) => Volatile.Read(ref _erasedAt).ContainsKey(user);
}

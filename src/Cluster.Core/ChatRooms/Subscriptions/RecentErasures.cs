using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>The ids of users who were erased recently. A node caches no events with their content.</summary>
/// <remarks>
/// A room's notification or a read of the journal that began before an erasure may arrive after it. Such an event
/// cannot be distinguished from one by a later user of the same id, so readers get both from the journal. Thread-safe.
/// </remarks>
internal sealed class RecentErasures
{
    /// <summary>
    /// How long an id is kept. It exceeds the time that a database read may run, or that a notification may be delayed
    /// on a stalled link before the sending node is downed.
    /// </summary>
    private static readonly TimeSpan s_keptFor = TimeSpan.FromMinutes(2);

    private ImmutableDictionary<string, long> _erasedAt = ImmutableDictionary<string, long>.Empty;
    private int _count;

    /// <summary>The number of erasures so far. Readers compare it to notice a new one.</summary>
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

    /// <summary>Returns whether a recent erasure may have changed the event's row.</summary>
    public bool Affects(RoomItem item) =>
        item.Event switch
        {
            SaidEvent message => Has(message.User) || message.Reactions.Any(reaction => reaction.Users.Any(Has)),
            EditedEvent or ReactedEvent or CreatedEvent or ManagedEvent => Has(item.Event.User),
            _ => false,
        };

    public bool AffectsAny(IReadOnlyList<EntityItem> items) =>
        !Volatile.Read(ref _erasedAt).IsEmpty && items.Cast<RoomItem>().Any(Affects);

    private bool Has(string user) => Volatile.Read(ref _erasedAt).ContainsKey(user);
}

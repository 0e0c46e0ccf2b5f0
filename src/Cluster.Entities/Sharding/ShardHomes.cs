using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Settings;
using ActorCluster.Storage;

namespace ActorCluster.Sharding;

/// <summary>
/// Records in <see cref="HomeTable"/> which node hosts each shard of rooms, as the shard coordinator sees it. The table
/// lags by up to two seconds. The next coordinator writes any changes that the previous one missed.
/// </summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class ShardHomes(StoreAddress store, EventWriter eventLog)
{
    private HashSet<(string Shard, long IncarnationId)> _recorded = [];

    public void Record(IReadOnlyList<(string Shard, Incarnation Incarnation)> shards, MembershipSnapshot snapshot)
    {
        var current = shards.Select(s => (s.Shard, s.Incarnation.Id)).ToHashSet();
        if (current.SetEquals(_recorded))
            return;
        _recorded = current;
        eventLog.Enqueue(async db =>
        {
            var table = new HomeTable(store, db, HomeTable.Shard);
            var known = await table.ReadAsync().ConfigureAwait(false);
            await table
                .WriteAsync(
                    from placement in shards
                    let before = known.GetValueOrDefault(placement.Shard)
                    where before?.IncarnationId != placement.Incarnation.Id
                    select new Home(
                        placement.Shard,
                        placement.Incarnation.Name,
                        placement.Incarnation.Id,
                        ReasonForMove(placement.Shard, placement.Incarnation, before, snapshot)
                    )
                )
                .ConfigureAwait(false);
        });
    }

    /// <summary>Returns the explanation for operators that is stored with a shard's new node.</summary>
    private static string ReasonForMove(string shard, Incarnation current, Home? before, MembershipSnapshot snapshot)
    {
        var pinnedTo = snapshot.Live.Options.Pins.GetValueOrDefault(shard);
        if (current.Name.Equals(pinnedTo, StringComparison.OrdinalIgnoreCase))
            return "an operator has moved it";
        if (before is null)
            return "the node had the fewest shards for its capacity";
        return snapshot.Find(before.IncarnationId) switch
        {
            null => $"{before.Node} is down",
            { State: IncarnationState.Down } gone => $"{before.Node} is down: {gone.DownReason}",
            { Mode: NodeMode.FrontEnd } => $"{before.Node} is a front end",
            { DrainBy: not null } => $"{before.Node} is draining",
            _ => $"{before.Node} had more than its share, or was stopping",
        };
    }
}

using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Settings;
using ActorCluster.Storage;

namespace ActorCluster.Sharding;

/// <summary>Keeps <see cref="HomeTable"/> as the coordinator of rooms sees it, up to two seconds behind. The next coordinator makes up for what one did not write.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class ShardHomes(StoreAddress store, EventWriter chronicle)
{
    private HashSet<(string Shard, long IncarnationId)> _noted = [];

    public void Saw(IReadOnlyList<(string Shard, Incarnation Incarnation)> shards, MembershipSnapshot snapshot)
    {
        var now = shards.Select(s => (s.Shard, s.Incarnation.Id)).ToHashSet();
        if (now.SetEquals(_noted))
            return;
        _noted = now;
        chronicle.Note(async db =>
        {
            var table = new HomeTable(store, db, HomeTable.Shard);
            var known = await table.ReadAsync().ConfigureAwait(false);
            await table
                .WriteAsync(
                    from at in shards
                    let before = known.GetValueOrDefault(at.Shard)
                    where before?.IncarnationId != at.Incarnation.Id
                    select new Home(
                        at.Shard,
                        at.Incarnation.Name,
                        at.Incarnation.Id,
                        Why(at.Shard, at.Incarnation, before, snapshot)
                    )
                )
                .ConfigureAwait(false);
        });
    }

    private static string Why(string shard, Incarnation now, Home? before, MembershipSnapshot snapshot) =>
        now.Name.Equals(snapshot.Live.Options.Pins.GetValueOrDefault(shard), StringComparison.OrdinalIgnoreCase)
            ? "an operator has moved it"
        : before is null ? "the node had the fewest shards for its capacity"
        : snapshot.Find(before.IncarnationId) switch
        {
            null => $"{before.Node} is down",
            { State: IncarnationState.Down } gone => $"{before.Node} is down: {gone.DownReason}",
            { Mode: NodeMode.FrontEnd } => $"{before.Node} is a front end",
            { DrainBy: not null } => $"{before.Node} drains",
            _ => $"{before.Node} had more than its share, or was stopping",
        };
}

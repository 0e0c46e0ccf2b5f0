using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Settings;
using ActorCluster.Storage;

namespace ActorCluster.Sharding;

/// <summary>Keeps <see cref="HomeTable"/> as the coordinator of rooms sees it, up to two seconds behind. The next coordinator makes up for what one did not write.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class ShardHomes(StoreAddress store, EventWriter chronicle)
{
    private HashSet<(string Shard, long Life)> _noted = [];

    public void Saw(IReadOnlyList<(string Shard, Life Life)> shards, Roster roster)
    {
        var now = shards.Select(s => (s.Shard, s.Life.Id)).ToHashSet();
        if (now.SetEquals(_noted)) return;
        _noted = now;
        chronicle.Note(async db =>
        {
            var table = new HomeTable(store, db, HomeTable.Shard);
            var known = await table.ReadAsync().ConfigureAwait(false);
            await table.WriteAsync(
                from at in shards
                let before = known.GetValueOrDefault(at.Shard)
                where before?.Life != at.Life.Id
                select new Home(at.Shard, at.Life.Name, at.Life.Id, Why(at.Shard, at.Life, before, roster))).ConfigureAwait(false);
        });
    }

    private static string Why(string shard, Life now, Home? before, Roster roster) =>
        now.Name.Equals(roster.Live.Options.Pins.GetValueOrDefault(shard), StringComparison.OrdinalIgnoreCase) ? "an operator has moved it"
        : before is null ? "the node had the fewest shards for its capacity"
        : roster.Find(before.Life) switch
        {
            null => $"{before.Node} is down",
            { State: LifeState.Out } gone => $"{before.Node} is down: {gone.Why}",
            { Mode: NodeMode.FrontEnd } => $"{before.Node} is a front end",
            { EmptyBy: not null } => $"{before.Node} drains",
            _ => $"{before.Node} had more than its share, or was stopping",
        };
}

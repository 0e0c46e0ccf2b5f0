using ActorCluster.Nodes;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.Diagnosis;

/// <summary>Asks shard regions what they do not say by themselves.</summary>
internal sealed class RegionExam(ActorSystem system)
{
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(4);

    private readonly ClusterSharding _sharding = ClusterSharding.Get(system);

    /// <summary>Entity types whose region here gets no answer from a coordinator.</summary>
    public async Task<List<string>> WithoutCoordinatorAsync()
    {
        var types = _sharding.ShardTypeNames.Order(StringComparer.Ordinal).ToList();
        var answers = await Task.WhenAll(types.Select(type => AskAsync<CurrentRegions>(_sharding.ShardRegion(type), GetCurrentRegions.Instance))).ConfigureAwait(false);
        return [.. types.Where((_, i) => answers[i] is not { Regions.Count: > 0 })];
    }

    /// <summary>Entities that two members have. Each is asked itself: a coordinator knows only what should be. One that has just moved may be among them.</summary>
    public async Task<HashSet<Twin>> TwinsAsync(IReadOnlyList<Life> members)
    {
        var twins = new HashSet<Twin>();
        foreach (var type in _sharding.ShardTypeNames)
        {
            var path = _sharding.ShardRegion(type).Path.ToStringWithoutAddress();
            var states = await Task.WhenAll(members.Select(m => AskAsync<CurrentShardRegionState>(system.ActorSelection(m.Address + path), GetShardRegionState.Instance))).ConfigureAwait(false);
            var homes = new Dictionary<string, (long Life, string Shard)>(StringComparer.Ordinal);
            foreach (var (member, shard) in members.SelectMany((m, i) => states[i]?.Shards.Select(shard => (m, shard)) ?? []))
            {
                foreach (var entity in shard.EntityIds)
                    if (!homes.TryAdd(entity, (member.Id, shard.ShardId))) twins.Add(new Twin(type, entity, homes[entity].Life, member.Id, homes[entity].Shard == shard.ShardId));
            }
        }
        return twins;
    }

    private static async Task<T?> AskAsync<T>(ICanTell whom, object question)
        where T : class
    {
        try { return await whom.Ask<object>(question, Within).ConfigureAwait(false) as T; }
        catch (AskTimeoutException) { return null; }
    }

    /// <summary>An entity in two lives.</summary>
    internal sealed record Twin(string Type, string Entity, long First, long Second, bool IsSameShard);
}

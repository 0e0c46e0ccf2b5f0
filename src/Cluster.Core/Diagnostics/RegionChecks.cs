using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.DistributedData;

namespace ActorCluster.Diagnostics;

/// <summary>Asks shard regions what they do not say by themselves.</summary>
internal sealed class RegionChecks(ActorSystem system)
{
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(4);

    private readonly ClusterSharding _sharding = ClusterSharding.Get(system);

    /// <summary>Entity types whose region here gets no answer from a coordinator.</summary>
    public async Task<List<string>> WithoutCoordinatorAsync(Func<string, bool> isChecked)
    {
        var types = _sharding.ShardTypeNames.Where(isChecked).Order(StringComparer.Ordinal).ToList();
        var answers = await Task.WhenAll(
                types.Select(type => AskAsync<CurrentRegions>(_sharding.ShardRegion(type), GetCurrentRegions.Instance))
            )
            .ConfigureAwait(false);
        return [.. types.Where((_, i) => answers[i] is not { Regions.Count: > 0 })];
    }

    /// <summary>Entities that two members have. Each is asked itself: a coordinator knows only what should be. One that has just moved may be among them.</summary>
    public async Task<HashSet<Twin>> TwinsAsync(IReadOnlyList<Incarnation> members)
    {
        var twins = new HashSet<Twin>();
        foreach (var type in _sharding.ShardTypeNames)
        {
            var path = _sharding.ShardRegion(type).Path.ToStringWithoutAddress();
            var states = await Task.WhenAll(
                    members.Select(m =>
                        AskAsync<CurrentShardRegionState>(
                            system.ActorSelection(m.Address + path),
                            GetShardRegionState.Instance
                        )
                    )
                )
                .ConfigureAwait(false);
            var homes = new Dictionary<string, (long IncarnationId, string Shard)>(StringComparer.Ordinal);
            foreach (
                var (member, shard) in members.SelectMany((m, i) => states[i]?.Shards.Select(shard => (m, shard)) ?? [])
            )
            {
                foreach (var entity in shard.EntityIds)
                    if (!homes.TryAdd(entity, (member.Id, shard.ShardId)))
                        twins.Add(
                            new Twin(
                                type,
                                entity,
                                homes[entity].IncarnationId,
                                member.Id,
                                homes[entity].Shard == shard.ShardId
                            )
                        );
            }
        }
        return twins;
    }

    /// <summary>
    /// A warning if a region of the application remembers its entities in the replicator that our regions share, which keeps nothing on disk.
    /// </summary>
    /// <remarks>Akka has one replicator for each role, and the first region decides whether it is durable.</remarks>
    public async Task<List<Finding>> ForgettingAsync()
    {
        const string Replicator = "/system/sharding/replicator";
        if (
            (
                await AskAsync<ActorIdentity>(system.ActorSelection(Replicator), new Identify(null))
                    .ConfigureAwait(false)
            )?.Subject
            is not { } replicator
        )
            return [];
        var keys = await AskAsync<GetKeysIdsResult>(replicator, Dsl.GetKeyIds).ConfigureAwait(false);
        if (keys?.Keys.Any(key => key.StartsWith("shard-", StringComparison.Ordinal)) != true)
            return [];
        var store = await AskAsync<ActorIdentity>(
                system.ActorSelection($"{Replicator}/durableStore"),
                new Identify(null)
            )
            .ConfigureAwait(false);
        return store is { Subject: null }
            ?
            [
                Finding.OfSettings(
                    "A shard region without a role remembers its entities in distributed data, which forgets them when all nodes restart. "
                        + "Set its RememberEntitiesStore to Eventsourced, or give it a role."
                ),
            ]
            : [];
    }

    private static async Task<T?> AskAsync<T>(ICanTell whom, object question)
        where T : class
    {
        try
        {
            return await whom.Ask<object>(question, Within).ConfigureAwait(false) as T;
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }

    /// <summary>An entity that runs on two incarnations.</summary>
    internal sealed record Twin(string Type, string Entity, long First, long Second, bool IsSameShard);
}

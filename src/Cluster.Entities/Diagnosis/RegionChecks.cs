using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.DistributedData;

namespace ActorCluster.Diagnosis;

/// <summary>Queries shard regions for problems that Akka does not report by itself.</summary>
internal sealed class RegionChecks(ActorSystem system)
{
    private static readonly TimeSpan s_askTimeout = TimeSpan.FromSeconds(4);

    private readonly ClusterSharding _sharding = ClusterSharding.Get(system);

    /// <summary>Returns the entity types whose local region gets no reply from a coordinator.</summary>
    public async Task<List<string>> FindWithoutCoordinatorAsync(Func<string, bool> isChecked)
    {
        var types = _sharding.ShardTypeNames.Where(isChecked).Order(StringComparer.Ordinal).ToList();
        var replies = await Task.WhenAll(
                types.Select(type => AskAsync<CurrentRegions>(_sharding.ShardRegion(type), GetCurrentRegions.Instance))
            )
            .ConfigureAwait(false);
        return [.. types.Where((_, i) => replies[i] is not { Regions.Count: > 0 })];
    }

    /// <summary>
    /// Returns the entities that run on two members. Each member is asked directly, because a coordinator knows only
    /// the intended allocation. The result may include an entity that has just moved.
    /// </summary>
    public async Task<HashSet<DuplicateEntity>> FindDuplicatesAsync(IReadOnlyList<Incarnation> members)
    {
        var duplicates = new HashSet<DuplicateEntity>();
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
            var locations = new Dictionary<string, (long IncarnationId, string Shard)>(StringComparer.Ordinal);
            foreach (
                var (member, shard) in members.SelectMany((m, i) => states[i]?.Shards.Select(shard => (m, shard)) ?? [])
            )
            {
                foreach (var entity in shard.EntityIds)
                    if (!locations.TryAdd(entity, (member.Id, shard.ShardId)))
                        duplicates.Add(
                            new DuplicateEntity(
                                type,
                                entity,
                                locations[entity].IncarnationId,
                                member.Id,
                                locations[entity].Shard == shard.ShardId
                            )
                        );
            }
        }
        return duplicates;
    }

    /// <summary>
    /// Returns a warning if an application's region uses Akka's remember-entities with the Distributed Data replicator
    /// that ActorCluster's regions also use. That replicator is not durable, so the entities are forgotten when all
    /// nodes restart.
    /// </summary>
    /// <remarks>Akka has one replicator for each role, and the first region decides whether it is durable.</remarks>
    public async Task<List<Finding>> CheckRememberEntitiesAsync()
    {
        const string Replicator = "/system/sharding/replicator";
        var identity = await AskAsync<ActorIdentity>(system.ActorSelection(Replicator), new Identify(null))
            .ConfigureAwait(false);
        if (identity?.Subject is not { } replicator)
            return [];
        var keys = await AskAsync<GetKeysIdsResult>(replicator, Dsl.GetKeyIds).ConfigureAwait(false);

        // Remember-entities stores a shard's entity ids under keys that start with "shard-".
        if (keys?.Keys.Any(key => key.StartsWith("shard-", StringComparison.Ordinal)) != true)
            return [];
        var durableStore = await AskAsync<ActorIdentity>(
                system.ActorSelection($"{Replicator}/durableStore"),
                new Identify(null)
            )
            .ConfigureAwait(false);
        if (durableStore is not { Subject: null })
            return [];
        return
        [
            Finding.Warning(
                Codes.Configuration,
                "A shard region without a role remembers its entities in distributed data, "
                    + "which forgets them when all nodes restart. "
                    + "Set its RememberEntitiesStore to Eventsourced, or give it a role."
            ),
        ];
    }

    private static async Task<T?> AskAsync<T>(ICanTell target, object message)
        where T : class
    {
        try
        {
            return await target.Ask<object>(message, s_askTimeout).ConfigureAwait(false) as T;
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }

    /// <summary>An entity that runs on two node incarnations, whose ids are <c>First</c> and <c>Second</c>.</summary>
    internal sealed record DuplicateEntity(string Type, string Entity, long First, long Second, bool IsSameShard);
}

using ActorCluster.Lifecycle;
using ActorCluster.Sharding;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// The services that all of the application's kinds of entity share on a node: the timer table and the fanouts.
/// </summary>
/// <param name="host">The node's services for entities.</param>
/// <param name="regions">The node's regions, to which the kinds are added.</param>
internal sealed class EntityKindsFeature(EntityHost host, List<RegionFeature> regions) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables = [new("entities", 1, TimerTable.Statements)];

    private readonly Lazy<JsonFanouts> _fanouts = new(() => new JsonFanouts(host));

    public EntityHost Host => host;

    public JsonFanouts Fanouts => _fanouts.Value;

    public IEnumerable<EntityKind> Kinds => regions.OfType<EntityKindFeature>().Select(feature => feature.Kind);

    public override IReadOnlyList<Migration> Migrations => Tables;

    public void Add(EntityKindFeature kind) => regions.Add(kind);

    public T? Find<T>()
        where T : EntityKind => Kinds.OfType<T>().FirstOrDefault();

    public override Task StoppedAsync()
    {
        if (_fanouts.IsValueCreated)
            _fanouts.Value.Dispose();
        return Task.CompletedTask;
    }
}

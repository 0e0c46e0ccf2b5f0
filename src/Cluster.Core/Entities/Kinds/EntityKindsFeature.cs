using ActorCluster.Lifecycle;
using ActorCluster.Sharding;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>What the application's kinds of entity share on a node.</summary>
/// <param name="host">Reaches all entities.</param>
/// <param name="regions">The node's regions, to which the kinds are added.</param>
internal sealed class EntityKindsFeature(EntityHost host, List<RegionFeature> regions) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables = [new("entities", 1, TimerTable.Statements)];

    private readonly Lazy<JsonRelays> _relays = new(() => new JsonRelays(host));

    public EntityHost Host => host;

    public JsonRelays Relays => _relays.Value;

    public IEnumerable<EntityKind> Kinds => regions.OfType<EntityKindFeature>().Select(feature => feature.Kind);

    public override IReadOnlyList<Migration> Migrations => Tables;

    public void Add(EntityKindFeature kind) => regions.Add(kind);

    public T? Find<T>()
        where T : EntityKind => Kinds.OfType<T>().FirstOrDefault();

    public override Task StoppedAsync()
    {
        if (_relays.IsValueCreated)
            _relays.Value.Dispose();
        return Task.CompletedTask;
    }
}

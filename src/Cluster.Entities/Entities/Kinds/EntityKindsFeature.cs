using ActorCluster.Background;
using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<EntityKindsFeature>]

namespace ActorCluster.Entities;

/// <summary>The tables and services that all of the application's kinds of entity share on a node.</summary>
internal sealed class EntityKindsFeature(NodeState node, EntityHost host, JournalStore journal) : NodeFeature, IModule
{
    /// <summary>Removes the emptied rows of deleted entities, every 30 s.</summary>
    /// <value>One node</value>
    public const string DeletedEntitiesTask = "deleted-entities";

    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("entities", 1, TimerTable.Statements),
        new("entities", 2, EffectTable.Statements),
        new("entities", 3, KeyTable.Statements),
    ];

    /// <summary>The entry by which a node announces that it has at least one kind.</summary>
    private const string HasKindsCapability = "actorcluster:kinds";

    /// <summary>Followed by its name, the entry by which a node announces a kind whose entities have owners.</summary>
    private const string OwnersCapability = "actorcluster:owners:";

    private static readonly TimeSpan s_purgeEvery = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, EntityKindFeature> _kinds = new(StringComparer.Ordinal);
    private readonly Lazy<JsonFanouts> _fanouts = new(() => new JsonFanouts(host));

    public EntityHost Host => host;

    public JournalStore Journal => journal;

    public DeletedEntities Deleted { get; } = new(journal, node.Clock);

    public TurnRows Rows => field ??= new(host.Setup.Journal, Deleted);

    public JsonFanouts Fanouts => _fanouts.Value;

    public IEnumerable<EntityKind> Kinds => _kinds.Values.Select(feature => feature.Kind);

    public static void AddServices(IServiceCollection services) =>
        services.AddSingleton(typeof(IEntities<,,>), typeof(EntityClient<,,>));

    public void Add(EntityKindFeature kind)
    {
        _kinds.Add(kind.Kind.Name, kind);
        node.Capabilities.Add(HasKindsCapability);
        if (kind.Kind.HasOwners)
            node.Capabilities.Add(OwnersCapability + kind.Kind.Name);
    }

    public EntityKind? Find(string name) => _kinds.GetValueOrDefault(name)?.Kind;

    public KeyIndex IndexOf(EntityKind kind) => _kinds[kind.Name].Index;

    public T? Find<T>()
        where T : EntityKind => Kinds.OfType<T>().FirstOrDefault();

    /// <summary>Deletes an entity, and returns once none of its data is left.</summary>
    /// <param name="key">The entity's key.</param>
    /// <param name="erasedUser">The user whose erasure asks for it, which the rules may reject; null for none.</param>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    public async Task<JsonResult> DeleteAsync(string key, string? erasedUser)
    {
        var call = new JsonCall(key, host.Calls.NextNumber(), new CommandIds().Next(), NamedJson.Deletion, erasedUser);
        var result = await host.Calls.CallAsync<JsonResult>(call).ConfigureAwait(false);
        return await CallFailedException
            .OfStoreAsync(async () =>
            {
                if (result.IsDeleted)
                    await Deleted.EmptyTheRestAsync(EntityKind.PersistenceIdOf(key), result.Seq).ConfigureAwait(false);
                return result;
            })
            .ConfigureAwait(false);
    }

    /// <summary>Checks that an owner's key finds all their entities, also of the kinds of other members.</summary>
    /// <exception cref="CallFailedException">The keys of such a kind are incomplete.</exception>
    public async Task RequireOwnerKeysAsync(string ownerKey, CancellationToken cancel)
    {
        foreach (var kind in Kinds.Where(kind => kind.HasOwners))
            await IndexOf(kind).FindAsync(ownerKey, "", 1, cancel).ConfigureAwait(false);
        var query = new StoreStatement(
            $"SELECT kind FROM {node.Store.Table(KeyTable.Indexes)} WHERE position >= target"
        );
        var complete = await host.Setup.Journal.Reader.ReadAsync(query, row => row.GetString(0)).ConfigureAwait(false);
        var withOwners = node
            .Snapshot.Members.SelectMany(member => member.Roles.Split(','))
            .Where(entry => entry.StartsWith(OwnersCapability, StringComparison.Ordinal))
            .Select(entry => entry[OwnersCapability.Length..]);
        if (withOwners.Except(complete).FirstOrDefault() is { } incomplete)
            throw new CallFailedException(CallFailure.Unavailable, KeyIndex.BeingRebuilt(incomplete));
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (_kinds.Count == 0)
            return;
        context.Run(
            new(DeletedEntitiesTask, "The rows of deleted entities stay", s_purgeEvery, _ => Deleted.PurgeAsync())
            {
                ShouldRunHere = () => node.IsSelf(TaskPlacement.OldestWith(node, HasKindsCapability)),
                Clock = node.Clock,
            }
        );
    }

    public override Task StoppedAsync()
    {
        if (_fanouts.IsValueCreated)
            _fanouts.Value.Dispose();
        return Task.CompletedTask;
    }
}

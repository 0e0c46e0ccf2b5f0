using ActorCluster.Common;
using ActorCluster.Controllers;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>Runs each feed handler and each webhook as a controller.</summary>
internal sealed class FeedFeature(
    NodeState node,
    ControllerRegistry controllers,
    RoomJournal journal,
    PresenceFeature presence
) : NodeFeature, IPreparationStep
{
    /// <summary>Announced by nodes that record stuck events, and retry or skip them for an operator.</summary>
    public const string Capability = "actorcluster:feed";

    /// <summary>A handler's name follows it in the name of its controller.</summary>
    public const string ControllerPrefix = "feed-";

    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("feed", 1, store => [new FeedProgressTable(store).Statement, new StuckTable(store).Statement]),
    ];

    private const int NameCharactersMax = 59;

    private readonly List<FeedSetup> _setups = [];
    private readonly Dictionary<string, FeedPump> _pumps = [];

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IEnumerable<string?> Warnings => _pumps.Values.Select(pump => pump.Warning);

    /// <exception cref="ClusterStartException">Its name or options are invalid.</exception>
    public void Add(FeedSetup setup)
    {
        List<string> faults = [.. setup.Options.Faults()];
        if (!PlainName.Is(setup.Name) || setup.Name.Length > NameCharactersMax)
            faults.Add(
                $"give a name of 1 to {NameCharactersMax} letters, digits, '-', '_' or '.', the first a letter or digit."
            );
        if (_setups.Exists(known => known.Name == setup.Name))
            faults.Add("there are two with that name; give one of them another.");
        if (faults.Count > 0)
            throw new ClusterStartException(
                string.Join('\n', faults.Select(fault => $"Feed handler '{setup.Name}': {fault}"))
            );
        _setups.Add(setup);
    }

    /// <summary>Adds a feed that tells a handler of the messages that users miss.</summary>
    /// <inheritdoc cref="Add" path="/exception" />
    public void AddMissed(string name, FeedOptions options, Func<IServiceProvider, IMissedMessageHandler> make) =>
        AddMissed(name, options, (scope, sent, user, cancel) =>
            make(scope).HandleAsync(new(user, sent.Room, sent.Entry), cancel)
        );

    private void AddMissed(
        string name,
        FeedOptions options,
        Func<IServiceProvider, FeedEvent, string, CancellationToken, Task> handle
    ) =>
        Add(
            new FeedSetup(name, options, handle)
            {
                Recipients = (services, sent, cancel) =>
                    MissedMessages.ByWhomAsync(
                        sent,
                        journal.Mentions,
                        services.GetRequiredService<IPresence>(),
                        cancel
                    ),
                Wants = MissedMessages.MayConcernSomebody,
                Delay = MissedMessages.Delay,
                WaitsForStreams = true,
            }
        );

    /// <inheritdoc cref="Add" path="/exception" />
    public void AddWebhook(string name, RoomWebhookOptions options)
    {
        var sender = new RoomWebhook(options);
        var feed = $"webhook-{name.ToLowerInvariant()}";
        if (options.Types.Any(type => type != WebhookBody.Missed))
        {
            Add(
                new FeedSetup(feed, options.Feed, (_, happened, _, cancel) => sender.HandleAsync(happened, cancel))
                {
                    Wants = sender.Wants,
                    WaitsForStreams = true,
                }
            );
        }

        if (options.Types.Contains(WebhookBody.Missed))
            AddMissed($"{feed}-missed", options.Feed, (_, sent, user, cancel) =>
                sender.HandleMissedAsync(sent, user, cancel)
            );
    }

    public override void Configure(NodeContext context)
    {
        if (presence.Plan is null && _setups.Find(setup => setup.Recipients is not null) is { } missed)
            throw new ClusterStartException(
                $"Feed handler '{missed.Name}' needs to know who is offline. Call WithPresence()."
            );
        foreach (var setup in _setups)
        {
            var log = context.Services.GetRequiredService<ILogger<IFeedHandler>>();
            var pump = _pumps[setup.Name] = new FeedPump(setup, journal, context.Tasks, context.Services, log);
            controllers.Add(ControllerPrefix + setup.Name, null, _ => pump, alwaysFailsOver: true);
        }
        node.Meters.ShowSeconds(
            "feed.lag",
            "The age of the oldest event that a feed handler has not handled.",
            "actorcluster.feed.name",
            () => _pumps.Select(pump => (pump.Key, pump.Value.Lag))
        );
    }

    /// <summary>A new handler's cursor is made before this node serves, so that it gets all that is sent through this node.</summary>
    public override IPreparationStep? Schema(NodeContext context) => _setups.Count > 0 ? this : null;

    async Task<string?> IPreparationStep.AfterMigrationsAsync(StoreSession db)
    {
        foreach (var setup in _setups)
            await FeedCursor.CreateAsync(db, node.Store, setup.Name, setup.Options.FromBeginning).ConfigureAwait(false);
        return null;
    }
}

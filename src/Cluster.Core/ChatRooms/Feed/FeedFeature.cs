using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Presence;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

[assembly: Module<FeedFeature>]

namespace ActorCluster.Feed;

/// <summary>Runs each feed handler and each webhook as a controller.</summary>
internal sealed class FeedFeature : NodeFeature, IPreparationStep, IUserRows, IModule
{
    /// <summary>The name of a handler's controller is this prefix followed by the handler's name.</summary>
    public const string ControllerPrefix = "feed-";

    public static IReadOnlyList<Migration> Tables { get; } =
    [new("feed", 1, store => [new FeedProgressTable(store).Statement, new StuckEventTable(store).Statement])];

    /// <summary>
    /// The maximum length of a handler's name. With <see cref="ControllerPrefix"/>, the name of its controller then has
    /// at most 64 characters.
    /// </summary>
    private const int MaxNameLength = 59;

    private readonly NodeState _node;
    private readonly ControllerRegistry _registry;
    private readonly RoomJournal _journal;
    private readonly PresenceFeature _presence;
    private readonly InboxOptions _inbox;
    private readonly EntityCalls _calls;
    private readonly List<FeedSetup> _setups = [];
    private readonly Dictionary<string, FeedController> _controllers = [];

    public FeedFeature(
        NodeState node,
        ControllerRegistry controllers,
        ClusterOptions options,
        RoomJournal journal,
        PresenceFeature presence,
        ChatHost host
    )
    {
        _node = node;
        _registry = controllers;
        _journal = journal;
        _presence = presence;
        _inbox = options.Inbox;
        _calls = host.Entities.Calls;
        host.AnswerJobs = new AnswerJobs(node.Store);
        foreach (var (name, webhook) in options.Webhooks)
            AddWebhook(name, webhook);
    }

    public IReadOnlyList<FeedSetup> Setups => _setups;

    /// <summary>Whether any handler needs the <see cref="INoticePolicy"/>.</summary>
    public bool AsksPolicy { get; private set; }

    public static IReadOnlyList<(string Name, Type Type)> Sections =>
        [("Webhooks", typeof(Dictionary<string, RoomWebhookOptions>))];

    public static IEnumerable<string> Validate(ClusterOptions options) =>
        options.Webhooks.SelectMany(webhook => webhook.Value.Validate(webhook.Key, options.Secrets));

    public IEnumerable<StoreStatement> Forget(string user) => [new StuckEventTable(_node.Store).ForgetCauses];

    public override IEnumerable<Finding?> Warnings =>
        _controllers.Select(named => Finding.Warning(Codes.FeedStuck, named.Value.Warning, named.Key));

    /// <exception cref="ClusterStartException">The handler's name or options are invalid.</exception>
    public void Add(FeedSetup setup)
    {
        List<string> errors = [.. setup.Options.Validate()];
        if (!PlainName.IsValid(setup.Name) || setup.Name.Length > MaxNameLength)
            errors.Add(
                $"give a name of 1 to {MaxNameLength} letters, digits, '-', '_' or '.', "
                    + "the first a letter or digit."
            );
        if (_setups.Exists(known => known.Name == setup.Name))
            errors.Add("two handlers have that name; rename one of them.");
        if (errors.Count > 0)
            throw new ClusterStartException(
                string.Join('\n', errors.Select(error => $"Feed handler '{setup.Name}': {error}"))
            );
        _setups.Add(setup);
    }

    /// <summary>Adds a feed that calls a handler for each message that a user has missed while offline.</summary>
    /// <inheritdoc cref="Add" path="/exception" />
    public void AddMissed<T>(string name, FeedOptions options)
        where T : IMissedMessageHandler =>
        AddMissed(name, options, _inbox.ReplyNotices, (scope, message, user, cancel) =>
            ScopedInstance.CallAsync<T>(scope, handler =>
                handler.HandleAsync(new(user, message.Room, message.Entry), cancel)
            )
        );

    /// <summary>
    /// Adds a feed that calls a handler for messages that stay unread. With an <paramref name="audience"/>, only those
    /// users get notices, and the handler must ask the policy itself.
    /// </summary>
    /// <inheritdoc cref="Add" path="/exception" />
    public void AddNotices(
        string name,
        FeedOptions options,
        Func<IServiceProvider, FeedEvent, UnreadNotice, CancellationToken, Task> handle,
        INoticeAudience? audience = null
    ) => AddNotices(name, options, _inbox.ReplyNotices, handle, audience);

    private void AddNotices(
        string name,
        FeedOptions options,
        bool withReplies,
        Func<IServiceProvider, FeedEvent, UnreadNotice, CancellationToken, Task> handle,
        INoticeAudience? audience = null
    )
    {
        var notices = new UnreadNotices(_journal, withReplies);
        Func<IServiceProvider, FeedEvent, string, CancellationToken, Task> notify = (scope, message, user, cancel) =>
            notices.NotifyAsync(message, user, notice => handle(scope, message, notice, cancel));
        Add(
            new FeedSetup(name, options, audience is null ? OnlyForReaders(notify) : notify)
            {
                Recipients = async (_, message, _) =>
                {
                    var users = await notices.FindRecipientsAsync(message).ConfigureAwait(false);
                    return audience is null || users is []
                        ? users
                        : await audience.NarrowAsync(users).ConfigureAwait(false);
                },
                ReachesNobody = audience is null ? null : audience.IsEmptyAsync,
                GivesWay = () => _calls.IsOverloaded,
                Wants = UnreadNotices.IsMessage,
                Delay = _inbox.NoticeDelay,
                Notices = PendingNotices.Unread,
                WaitsForStreams = true,
            }
        );
    }

    private Func<IServiceProvider, FeedEvent, string, CancellationToken, Task> OnlyForReaders(
        Func<IServiceProvider, FeedEvent, string, CancellationToken, Task> handle
    )
    {
        AsksPolicy = true;
        return async (scope, message, user, cancel) =>
        {
            var policy = scope.GetService<INoticePolicy>();
            if (policy is null || await policy.MayReadAsync(user, message.Room).ConfigureAwait(false))
                await handle(scope, message, user, cancel).ConfigureAwait(false);
        };
    }

    private void AddMissed(
        string name,
        FeedOptions options,
        bool withReplies,
        Func<IServiceProvider, FeedEvent, string, CancellationToken, Task> handle
    ) =>
        Add(
            new FeedSetup(name, options, OnlyForReaders(handle))
            {
                Recipients = (services, message, cancel) =>
                    MissedMessages.FindRecipientsAsync(
                        message,
                        _journal,
                        services.GetRequiredService<IPresence>(),
                        withReplies,
                        cancel
                    ),
                Wants = feedEvent => MissedMessages.MayHaveRecipients(feedEvent, withReplies),
                GivesWay = () => _calls.IsOverloaded,
                Delay = MissedMessages.Delay,
                Notices = PendingNotices.Missed,
                NeedsPresence = true,
                WaitsForStreams = true,
            }
        );

    /// <inheritdoc cref="Add" path="/exception" />
    private void AddWebhook(string name, RoomWebhookOptions options)
    {
        var sender = new RoomWebhook(options);
        var feed = $"webhook-{name.ToLowerInvariant()}";
        if (options.Types.Except(WebhookBody.Derived).Any())
        {
            Add(
                new FeedSetup(feed, options.Feed, (_, feedEvent, _, cancel) => sender.HandleAsync(feedEvent, cancel))
                {
                    Wants = sender.Wants,
                    WaitsForStreams = true,
                }
            );
        }

        var withReplies = _inbox.ReplyNotices && options.ReplyNotices;
        if (options.Types.Contains(WebhookBody.Unread))
            AddNotices($"{feed}-unread", options.Feed, withReplies, (_, message, notice, cancel) =>
                sender.HandleNoticeAsync(message, notice, cancel)
            );
        if (options.Types.Contains(WebhookBody.Missed))
            AddMissed($"{feed}-missed", options.Feed, withReplies, (_, message, user, cancel) =>
                sender.HandleMissedAsync(message, user, cancel)
            );
    }

    public override void Configure(NodeContext context)
    {
        var isPresenceEnabled = _presence.Plan is not null;
        if (!isPresenceEnabled && _setups.Find(setup => setup.NeedsPresence) is { } missed)
            throw new ClusterStartException(
                $"Feed handler '{missed.Name}' needs to know who is offline. Call WithPresence()."
            );
        foreach (var setup in _setups)
        {
            var log = context.Services.GetRequiredService<ILogger<IFeedHandler>>();
            var controller = _controllers[setup.Name] = new FeedController(
                setup,
                _journal,
                context.Tasks,
                context.Services,
                log
            );
            _registry.Add(
                ControllerPrefix + setup.Name,
                null,
                _ => controller,
                alwaysFailsOver: true,
                mayOutliveTerm: true
            );
        }
        _node.Meters.ObserveSeconds(Metrics.FeedLag, () =>
            _controllers.Select(controller => (controller.Key, controller.Value.Lag))
        );
    }

    /// <summary>
    /// Creates the cursors of new handlers before this node serves, so that they receive everything that is sent
    /// through this node.
    /// </summary>
    public override IPreparationStep? SchemaStep(NodeContext context) => _setups.Count > 0 ? this : null;

    async Task<string?> IPreparationStep.AfterMigrationsAsync(StoreSession db)
    {
        foreach (var setup in _setups)
            await FeedCursor
                .CreateAsync(db, _node.Store, setup.Name, setup.Options.FromBeginning)
                .ConfigureAwait(false);
        return null;
    }
}

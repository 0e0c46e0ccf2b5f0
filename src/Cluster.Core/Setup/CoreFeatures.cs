using ActorCluster.Admin;
using ActorCluster.Backups;
using ActorCluster.Chat;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Diagnostics;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.Files;
using ActorCluster.History;
using ActorCluster.Hooks;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Notifications;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Reports;
using ActorCluster.Rooms;
using ActorCluster.Search;
using ActorCluster.Sharding;
using ActorCluster.Upgrades;
using ActorCluster.UserData;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>
/// Adds the features of this package to a node. In each stage of the node's start, the features run in the order in
/// which they are added here.
/// </summary>
internal static class CoreFeatures
{
    /// <summary>
    /// Returns the node of an actor system, and adds these features to it if it does not have them yet.
    /// </summary>
    /// <inheritdoc cref="ClusterNode.GetOrAdd" path="/exception" />
    public static ClusterNode Of(AkkaConfigurationBuilder akka)
    {
        ArgumentNullException.ThrowIfNull(akka);
        var node = ClusterNode.GetOrAdd(akka);
        if (node.Find<OptionsFeature>() is null)
            Add(akka, node, BindInExistingCluster(node));
        return node;
    }

    public static void Add(AkkaConfigurationBuilder akka, ClusterNode node, OptionsFeature settings)
    {
        var state = node.State;
        var options = node.Add(settings).Options;
        var journal = node.Add(new JournalFeature(state));

        // Features stop in reverse order, so adding the hooks early makes the stop hook run after the others have
        // stopped.
        var jobs = new JobsFeature(state, node.Controllers, options.Schedules, options.JobKinds);
        node.Add(new HooksFeature(state, node.Controllers, options.Hooks, options.Checkers, jobs));
        node.Add(jobs);

        var retention = new ClusterRetention(
            new(options.Retention.JournalAge, options.Retention.JournalRows),
            () => state.Snapshot,
            state.Clock
        );
        var roomJournal = new RoomJournal(
            state.Store,
            () => retention.Current,
            state.Clock,
            options.Inbox.ReplyNotices,
            options.Inbox.BlocksHide
        );
        var limits = new CallLimits
        {
            AskTimeout = options.Limits.AskTimeout,
            PassivateAfter = options.Limits.PassivateAfter,
        };
        var host = new ChatHost(state, limits, roomJournal, state.Clock, state.Meters)
        {
            Inbox = options.Inbox,
            AnswerJobs = new AnswerJobs(state.Store),
        };
        var rooms = new RoomServices(limits, host, host.ActorSetup);
        var chat = new ChatFeature(state, rooms);
        var presence = new PresenceFeature(state, host.Presence);
        var conferences = new ConferencesFeature(state, rooms, host.Tell);
        List<RegionFeature> regions = [chat, presence, conferences];
        node.Add(new RoomsFeature(state, rooms, retention, journal.Store, [chat, conferences]));
        node.Add(new FilesFeature(state, roomJournal.Files.Contents, options.Files, options.Secrets));
        node.Add(new UnreadFeature(state, roomJournal, journal.Store, chat, conferences));
        node.Add(new SearchFeature(state, host.Search, options.Search.Index, [chat, conferences]));
        foreach (var region in regions)
            node.Add(region);
        node.Add(new ChatHostFeature(state, host, chat, presence, conferences));
        var kinds = node.Add(new EntityKindsFeature(state, host.Entities, journal.Store, regions));
        node.Add(new EffectsFeature(state, kinds, chat, host, jobs));

        node.Add(new NotificationsFeature(state, node.Controllers, options.Notify, options.Data));
        var feed = node.Add(
            new FeedFeature(state, node.Controllers, roomJournal, presence, options.Inbox, host.Entities.Calls)
        );
        var reports = node.Add(new ReportsFeature(state, host, roomJournal, new ReportEvents(jobs)));
        foreach (var (name, webhook) in options.Webhooks)
        {
            feed.AddWebhook(name, webhook);
            reports.Events.AddWebhook(name, webhook);
        }

        node.Add(new BackupsFeature(state, node.Controllers, options.Backup, roomJournal.Files.Contents));
        node.Add(new UserDataFeature(state, host, roomJournal, journal.Store, [chat, conferences], kinds));
        node.Add(new UpgradesFeature(state, host));
        node.Add(new UserIdsFeature(state));
        node.Add(new HistoryFeature(state, host, journal.Store, chat));
        var diagnostics = node.Add(new DiagnosticsFeature(state, regions));
        node.Add(new ConditionsFeature(state, options.Backup));
        node.Add(new TaskReportFeature(state));
        node.Add(new UsageFeature(state, options.Data));
        node.Add(new AdminFeature(state, options.Secrets));

        // "Unfenced" means that the database cannot stop two instances of a room from both writing. Rooms treat such a
        // database as unavailable too.
        roomJournal.IsUnavailable = () => state.Membership?.StoreError is not null || diagnostics.IsUnfenced;

        state.Capabilities.UnionWith(CommaList.Split(ReleaseLevel.AwaitedByPreviousRelease));
        akka.WithClusterJournal(journal.Store, asDefaults: state.OwnsCluster)
            .WithCustomSerializer("actorcluster", [typeof(IWire)], system => new WireSerializer(
                system,
                [.. JsonWire.Types, .. NodeControllerWire.Types, .. regions.SelectMany(region => region.WireTypes)]
            ));
    }

    /// <summary>Binds and validates the options for a node in the application's own Akka cluster.</summary>
    /// <exception cref="ClusterStartException">
    /// Settings are invalid. The message has one line for each error.
    /// </exception>
    private static OptionsFeature BindInExistingCluster(ClusterNode node)
    {
        var options = new ClusterOptions();
        var section = node.SharesSettings ? HostSettings.KeysOf<ClusterOptions>(node.Settings) : node.Settings;
        var bindingErrors = ClusterOptionsBinder.Bind(options, section);
        options.Node = node.State.Options.Node;
        options.Store = node.State.Options.Store;
        if (
            bindingErrors.AddRange(ClusterOptionsValidator.ValidateForExistingCluster(options)) is
            { IsEmpty: false } errors
        )
            throw new ClusterStartException(string.Join('\n', errors));
        return new OptionsFeature(node.State, options, node.Settings.Path);
    }
}

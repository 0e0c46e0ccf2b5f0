using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Controllers;
using ActorCluster.Events;
using ActorCluster.Hooks;
using ActorCluster.Jobs;
using ActorCluster.Links;
using ActorCluster.Membership;
using ActorCluster.Notifications;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hosting;

/// <summary>What a life of a node runs beside its rooms: jobs, hooks, checkers, detours, notifications. <see cref="ClusterNode"/> calls its steps from the top down.</summary>
internal sealed class NodeDuties : IController
{
    /// <summary>The controller that runs schedules and hooks, and whose node the settings of jobs mean.</summary>
    public const string ControllerName = "node-controller";

    private static readonly TimeSpan AgainAfter = TimeSpan.FromMilliseconds(50);

    private readonly ClusterNode _node;
    private readonly ClusterOptions _options;
    private readonly StoreLine _ledger;
    private readonly Script _script;
    private readonly Checkers _checkers;
    private readonly Notifier? _notifier;
    private readonly BackgroundLoops _whileServing = new();
    private readonly BackgroundLoops _whileAlive = new();
    private readonly TaskCompletionSource<JobIntake> _intake = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lazy<Task> _ended;
    private NodeHooks? _hooks;
    private JobWorker? _worker;
    private volatile JobScheduler? _scheduler;

    public NodeDuties(ClusterNode node)
    {
        (_node, _options, Desk, _ledger) = (node, node.Options, new StoreLine(node.Store), new StoreLine(node.Store));
        (EventWriter, _script) = (new EventWriter(node.Store, Desk), new Script(_options.Node.Name, _options.Hooks.Timeout));
        _checkers = new Checkers(_options.Node.Name, [.. _options.Checkers.Select(c => new Checker(c.Key, c.Value, _script, node.Store))], EventWriter);
        if (_options.Notify.IsOn) _notifier = new Notifier(_options.Notify, Desk, TimeProvider.System);
        _ended = new Lazy<Task>(EndOnceAsync);
    }

    /// <summary>To be added to before the actor system starts.</summary>
    public Dictionary<string, Type> JobKinds { get; } = [];

    /// <summary>For what people ask and are told, so that no work waits behind it.</summary>
    public StoreLine Desk { get; }

    public EventWriter EventWriter { get; }

    public Meters Meters { get; } = new();

    /// <summary>There once the node is in.</summary>
    public Task<JobIntake> Intake => _intake.Task;

    /// <summary>Null before the node looks for others, and where it takes none.</summary>
    public Detours? Detours { get; private set; }

    /// <summary>Who runs <see cref="ControllerName"/>; 0 for nobody.</summary>
    public long ControllerLife => RowOf(ControllerName)?.Life ?? 0;

    /// <summary>For the doctor.</summary>
    public IEnumerable<string?> Warnings =>
    [
        .. _checkers.Warnings, .. _notifier?.Warnings ?? [], .. _scheduler?.Warnings ?? [], .. _node.Controllers?.Warnings ?? [], .. Detours?.Warnings ?? [],
        _node.Origin?.Warning, _hooks?.Warning, _worker?.Warning, _node.Life?.Roster.Live.Refusal(isAnybodyIn: true),
    ];

    /// <summary>Behind the program's own.</summary>
    /// <exception cref="ClusterStartException">A schedule names a job that the program does not have.</exception>
    public void AddControllers()
    {
        foreach (var (name, schedule) in _options.Schedules.Where(s => !JobKinds.ContainsKey(s.Value.Job.ToLowerInvariant())))
            throw new ClusterStartException($"Cluster:Schedules:{name}:Job is '{schedule.Job}'; give a kind that this program has: {string.Join(", ", JobKinds.Keys.DefaultIfEmpty("none"))}.");
        if (JobKinds.Count + _options.Hooks.ControllerStart.Count + _options.Hooks.ControllerStop.Count > 0)
            ControllerExtensions.Add(_node, ControllerName, null, _ => this, isUnfit: () => _hooks!.IsUnfit);
        if (_notifier is not null) ControllerExtensions.Add(_node, Notifier.Name, null, _ => _notifier, alwaysFailsOver: true);
    }

    /// <summary>Before the store is asked: the hook may mount it.</summary>
    /// <exception cref="ClusterStartException">The hook has failed.</exception>
    public Task StartAsync(ILogger log, CancellationToken stop) =>
        (_hooks = new NodeHooks(_options.Hooks, _script, text => EventWriter.Tell(ClusterEvent.New(ClusterEvent.Checker, _options.Node.Name, text)), log)).StartAsync(stop);

    /// <inheritdoc cref="Checkers.PassAsync" />
    public Task PassCheckersAsync(Action<string> waits, CancellationToken stop) => _checkers.PassAsync(waits, stop);

    /// <summary>The node looks for the others.</summary>
    public void Live(NodeLife life, ILogger log)
    {
        if (_options.Downing.Strict) return;
        _whileAlive.Start((Detours = new Detours(life, _node.Ways, _node.Ways.Transport!, _options.Downing.Heartbeat, EventWriter.Tell, log)).RunAsync, log);
    }

    /// <summary>The node is in, and has no regions yet: it brings its settings, and gets the cluster's.</summary>
    public async Task EnterAsync(NodeLife life, ILogger log, CancellationToken stop)
    {
        var own = LiveOptions.Of(_options);
        for (var counts = life.Roster.Live; !life.Ended.IsCompleted && (Brought(counts) != counts || life.Roster.Live.Version < counts.Version);)
        {
            try { counts = await Desk.TransactAsync(db => new SettingTable(Desk.Store, db).ChangeAsync(Brought)).ConfigureAwait(false); }
            catch (StoreUnavailableException) { } // The life says so.
            life.Wake();
            await Task.Delay(AgainAfter, stop).ConfigureAwait(false);
        }
        foreach (var difference in life.Roster.Live.DifferencesTo(own)) log.Differs(difference.Key, difference.Here, difference.Cluster);
        await _checkers.DrainAsync(life, new Drains(_node, TimeProvider.System), stop).ConfigureAwait(false);
        var intake = new JobIntake(_ledger, () => life.Roster, JobKinds.Keys, () => _worker?.Wake());
        _whileAlive.Start(intake.RunAsync, log);
        _whileAlive.Start(EventWriter.RunAsync, log);
        if (_node.Origin is { } origin && origin.Here != origin.Before) EventWriter.Note(db => origin.WriteAsync(db, _node.Store));
        _intake.SetResult(intake);

        LiveSettings Brought(LiveSettings settings) => settings.Joined(life.Roster.Cluster, life.Self.Name, own);
    }

    /// <summary>The node serves.</summary>
    public void Serve(NodeLife life, IServiceProvider services, Action<string> leave, ILogger log)
    {
        _whileServing.Start(stop => _checkers.RunAsync(life, new Drains(_node, TimeProvider.System), leave, stop), log);
        _whileServing.Start(stop => _node.Regions.ExpireAsync(life, log, stop), log);
        _whileServing.Start(new WriteWatch(JournalStore.Of(_node.System!), life.Self.Name, log).RunAsync, log);
        if (_notifier is not null) _whileServing.Start(stop => _notifier.WatchStoreAsync(life, IsFirstToTell, EventWriter, stop), log);
        if (JobKinds.Count > 0) _whileServing.Start((_worker = new JobWorker(life, _ledger, JobKinds, () => ControllerLife, services, Meters)).RunAsync, log);
        Meters.Show("node.serving", "node", "1 while this node is a member and has the store.", () => _node.State == HostState.Serving ? 1 : 0);
        Meters.Show("node.findings", "finding", "Faults and warnings of the doctor.", () => _node.NodeDiagnostics?.Findings.Length ?? 0);
        Meters.Show("members.heard", "node", "Members that this node hears, itself too.", () => life.Roster.In.Count(life.IsHeard));
        Meters.Show("controllers.held", "controller", "Controllers that run here.", () => _node.Controllers?.Rows.Count(row => row.Life == life.Self.Id) ?? 0);
        Meters.Show("jobs.queued", "job", "Jobs that wait; told by the controller's node.", () => _scheduler?.Queued ?? 0);

        bool IsFirstToTell() => life.Roster.In.FirstOrDefault(l => RowOf(Notifier.Name)?.Hosts.Contains(l.Id) == true && life.IsHeard(l))?.Id == life.Self.Id;
    }

    async Task IController.RunAsync(ControllerTerm term, CancellationToken stop)
    {
        var scheduler = _scheduler = new JobScheduler(_ledger, _options.Schedules, () => _node.Life!.Roster.Live.Options.Jobs);
        try { await _hooks!.AroundAsync(term, () => Task.Run(() => scheduler.RunAsync(stop), stop).WaitAsync(stop), stop).ConfigureAwait(false); }
        finally { _scheduler = null; }
    }

    /// <summary>Gives back its jobs.</summary>
    public Task StopServingAsync() => _whileServing.StopAsync();

    /// <summary>The life has ended.</summary>
    public Task EndAsync() => _ended.Value;

    private async Task EndOnceAsync()
    {
        await Task.WhenAll(_whileServing.StopAsync(), _whileAlive.StopAsync()).ConfigureAwait(false);
        await _ledger.DisposeAsync().ConfigureAwait(false);
        await Desk.DisposeAsync().ConfigureAwait(false);
        Meters.Dispose();
        if (_hooks is not null && !IsSecondStart()) await _hooks.StopAsync().ConfigureAwait(false);
    }

    /// <summary>It was refused while a node of its name runs on this host, whose services its stop hook would end.</summary>
    private bool IsSecondStart() => _node is { Life: { Ended: { IsCompleted: true, Result.ExitCode: ExitCodes.Refused } } life }
        && life.Roster.Lives.Any(l => l.State != LifeState.Out && l.Id != life.Self.Id && l.Name == life.Self.Name && Address.Parse(l.Address).Host == Address.Parse(life.Self.Address).Host);

    private ControllerRow? RowOf(string name) => _node.Controllers?.Rows.FirstOrDefault(row => row.Name == name);
}

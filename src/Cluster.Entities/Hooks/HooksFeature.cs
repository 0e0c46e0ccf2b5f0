using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Hooks;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using Akka.Actor;

[assembly: Module<HooksFeature>]

namespace ActorCluster.Hooks;

/// <summary>
/// Runs the operator's hooks and health checkers. It also gives the <see cref="NodeController"/> its work: the
/// controller start hook, then the job schedules, and finally the controller stop hook.
/// </summary>
internal sealed class HooksFeature : NodeFeature, IModule
{
    private readonly NodeState _node;
    private readonly ControllerRegistry _controllers;
    private readonly HookOptions _options;
    private readonly ScriptRunner _script;
    private readonly Checkers _checkers;
    private NodeHooks? _hooks;

    public HooksFeature(NodeState node, ControllerRegistry controllers, ClusterOptions options)
    {
        _node = node;
        _controllers = controllers;
        _options = options.Hooks;
        _script = new ScriptRunner(node.Name, _options.Timeout);
        _checkers = new Checkers(
            node.Name,
            [.. options.Checkers.Select(c => new Checker(c.Key, c.Value, _script, node.Store))],
            node.Events
        );
        controllers.Times = controllers.Times with
        {
            SwitchTimeout = controllers.Times.SwitchTimeout + _options.ControllerStopTimeout,
        };
    }

    /// <summary>The stop hook must run after the other features have stopped.</summary>
    public static Turn Turn => Turn.Early;

    public static IReadOnlyList<Type> After => [typeof(JournalFeature)];

    public static IReadOnlyList<WireType> WireTypes => NodeControllerWire.Types;

    public static IReadOnlyList<(string Name, Type Type)> Sections =>
        [("Hooks", typeof(HookOptions)), ("Checkers", typeof(Dictionary<string, CheckerOptions>))];

    public static IEnumerable<string> Validate(ClusterOptions options) =>
        [.. options.Hooks.Validate(), .. options.Checkers.SelectMany(checker => checker.Value.Validate(checker.Key))];

    public override IEnumerable<Finding?> Warnings =>
        [.. _checkers.Warnings, Finding.Warning(Codes.CheckerFails, _hooks?.Warning)];

    public override void Configure(NodeContext context)
    {
        var jobs = context.Features.OfType<JobsFeature>().Single(); // As a dependency, it would stop after the hook.
        var proxy = new NodeControllerProxy(_node, _controllers, context.Log).Start(context.System);
        if (jobs.Kinds.Count + _options.ControllerStart.Count + _options.ControllerStop.Count == 0)
            return;
        _controllers.Add(
            ControllerRegistry.NodeController,
            configure: null,
            _ => new NodeControllerTerm(
                proxy,
                (term, stop) => _hooks!.RunControllerAsync(term, () => jobs.RunSchedulesAsync(stop), stop),
                term => new(_node.Name, term.Token, jobs.Schedules)
            ),
            isUnfit: () => _hooks!.IsUnfit
        );
    }

    /// <summary>
    /// Runs the node's start hook. The hook runs before the database is opened, because it may mount the database's
    /// volume.
    /// </summary>
    public override Task BeforeDatabaseAsync(NodeContext context)
    {
        _hooks = new NodeHooks(
            _options,
            _script,
            text => _node.Events.Report(ClusterEvent.New(ClusterEvent.Checker, _node.Name, text)),
            context.Log
        );
        return _hooks.StartAsync(context.Stopping);
    }

    public override Task BeforeJoiningAsync(NodeContext context) =>
        _checkers.CheckBeforeJoiningAsync(context.ReportWait, context.Stopping);

    public override Task JoinedAsync(NodeContext context, MembershipAgent membership) =>
        _checkers.UpdateDrainAsync(membership, new Drains(_node, TimeProvider.System), context.Stopping);

    public override void Serve(NodeContext context, MembershipAgent membership) =>
        context.WhileServing.Start(
            stop => _checkers.RunAsync(membership, new Drains(_node, TimeProvider.System), context.Restart, stop),
            context.Log
        );

    public override Task StoppedAsync() =>
        _hooks is null || IsDuplicateStart() ? Task.CompletedTask : _hooks.StopAsync();

    /// <summary>
    /// Returns true if this node's start was rejected because another node of the same name runs on this machine. The
    /// stop hook must then not run, because it would stop the services that the other node uses.
    /// </summary>
    private bool IsDuplicateStart() =>
        _node.Membership is { Ended: { IsCompleted: true, Result.ExitCode: ExitCodes.Rejected } } membership
        && membership.Snapshot.Incarnations.Any(other =>
            other.State != IncarnationState.Down
            && other.Id != membership.Self.Id
            && other.Name == membership.Self.Name
            && Address.Parse(other.Address).Host == Address.Parse(membership.Self.Address).Host
        );
}

using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Controllers;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Jobs;

/// <summary>
/// Accepts submitted jobs, and runs the jobs of the application's kinds. While this node runs the cluster's built-in
/// controller, the <i>node controller</i>, it also queues the scheduled jobs.
/// </summary>
internal sealed class JobsFeature(
    NodeState node,
    ControllerRegistry controllers,
    Dictionary<string, ScheduleOptions> schedules
) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("jobs", 1, store => JobSchema.Statements(store)),
        new("jobs", 2, JobSchema.ForTurns),
    ];

    private readonly StoreConnection _connection = new(node.Store);
    private readonly TaskCompletionSource<JobIntake> _intake = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskRunner? _tasks;
    private JobWorker? _worker;
    private volatile JobScheduler? _scheduler;

    /// <inheritdoc cref="JobWorker.OnRecorded" />
    public event Action<Guid>? AttemptRecorded;

    /// <summary>The application's job classes by kind. Kinds can be added until the actor system starts.</summary>
    public Dictionary<string, Type> Kinds { get; } = [];

    /// <summary>The lanes of those kinds that are divided into parts.</summary>
    public List<JobLane> Parts { get; } = [];

    /// <summary>The names of the enabled schedules, in lower case as they are stored.</summary>
    public IReadOnlyList<string> Schedules =>
        [
            .. schedules
                .Where(schedule => schedule.Value.Enabled)
                .Select(schedule => schedule.Key.ToLowerInvariant())
                .Order(StringComparer.Ordinal),
        ];

    public OfferedParts Offered => field ??= new(_connection, node.Clock);

    /// <summary>Completes once the node is a member.</summary>
    public Task<JobIntake> Intake => _intake.Task;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IEnumerable<string?> Warnings => [.. _scheduler?.Warnings ?? [], _worker?.Warning];

    public override void Configure(NodeContext context)
    {
        _tasks = context.Tasks;
        foreach (var (name, schedule) in schedules.Where(s => !Kinds.ContainsKey(s.Value.Job.ToLowerInvariant())))
        {
            var known = string.Join(", ", Kinds.Keys.DefaultIfEmpty("none"));
            throw new ClusterStartException(
                $"Cluster:Schedules:{name}:Job is '{schedule.Job}'; give a kind that this program registers: {known}."
            );
        }
    }

    public override Task JoinedAsync(NodeContext context, MembershipAgent membership)
    {
        var intake = new JobIntake(_connection, () => membership.Snapshot, Kinds.Keys, () => _worker?.Wake());
        context.WhileAlive.Start(intake.RunAsync, context.Log);
        _intake.SetResult(intake);
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        node.Meters.ObserveCount(Metrics.JobsQueued, () => _scheduler?.Queued ?? 0);
        if (Kinds.Count == 0)
            return;
        _worker = new JobWorker(
            membership,
            _connection,
            Kinds,
            () => controllers.NodeControllerIncarnationId,
            context.Services,
            node.Meters,
            node.Clock,
            context.Services.GetRequiredService<ILogger<JobWorker>>()
        )
        {
            Parts = Parts,
            OnRecorded = id => AttemptRecorded?.Invoke(id),
        };
        context.WhileServing.Start(
            stop =>
                context.Tasks.WatchAsync(TaskNames.Jobs, "Jobs are not running", health =>
                    _worker.RunAsync(health, stop)
                ),
            context.Log
        );
    }

    /// <summary>Runs the <see cref="JobScheduler"/> for one term of the node controller.</summary>
    public async Task RunSchedulesAsync(CancellationToken stop)
    {
        var scheduler = _scheduler = new JobScheduler(
            _connection,
            schedules,
            () => node.Snapshot.Live.Options.Jobs,
            node.Clock
        );
        try
        {
            await _tasks!.RunAsync(scheduler.AsTask(), stop).ConfigureAwait(false);
        }
        finally
        {
            _scheduler = null;
        }
    }

    public override Task StoppedAsync() => _connection.DisposeAsync().AsTask();
}

using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

[assembly: Module<JobsFeature>]

namespace ActorCluster.Jobs;

/// <summary>
/// Accepts submitted jobs, and runs the jobs of the application's kinds. While this node runs the cluster's built-in
/// controller, the <i>node controller</i>, it also queues the scheduled jobs.
/// </summary>
internal sealed class JobsFeature(NodeState node, ControllerRegistry controllers, ClusterOptions options)
    : NodeFeature,
        IModule
{
    /// <summary>Runs jobs.</summary>
    /// <value>Each node that has registered a kind of job</value>
    public const string JobsTask = "jobs";

    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("jobs", 1, store => JobSchema.Statements(store)),
        new("jobs", 2, JobSchema.ForTurns),
        new("jobs", 3, FailedJobs.Statements),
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

    /// <summary>
    /// The options that the application's code gives its kinds. The configuration's are added at the start.
    /// </summary>
    public Dictionary<string, JobKindOptions> KindOptions { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The lanes of those kinds that are divided into parts.</summary>
    public List<JobLane> Parts { get; } = [];

    /// <summary>The names of the enabled schedules, in lower case as they are stored.</summary>
    public IReadOnlyList<string> Schedules =>
        [
            .. options
                .Schedules.Where(schedule => schedule.Value.Enabled)
                .Select(schedule => schedule.Key.ToLowerInvariant())
                .Order(StringComparer.Ordinal),
        ];

    public OfferedParts Offered => field ??= new(_connection, node.Clock);

    public static IReadOnlyList<(string Name, Type Type)> Sections =>
        [
            ("JobKinds", typeof(Dictionary<string, JobKindOptions>)),
            ("Schedules", typeof(Dictionary<string, ScheduleOptions>)),
        ];

    public static IEnumerable<string> Validate(ClusterOptions options) =>
        [
            .. options.JobKinds.SelectMany(kind => kind.Value.Validate(kind.Key)),
            .. options.Schedules.SelectMany(schedule => schedule.Value.Validate(schedule.Key)),
        ];

    public static void AddServices(IServiceCollection services) =>
        services
            .AddSingleton<IJobs>(provider => provider.GetRequiredService<JobClient>())
            .AddSingleton<IDelayedJobs>(provider => provider.GetRequiredService<JobClient>())
            .AddSingleton(provider =>
                ActivatorUtilities.CreateInstance<JobClient>(
                    provider,
                    provider.GetRequiredService<ClusterOptions>().Limits.AskTimeout
                )
            );

    /// <summary>Completes once the node is a member.</summary>
    public Task<JobIntake> Intake => _intake.Task;

    public override IEnumerable<Finding?> Warnings =>
        [
            .. _scheduler?.Warnings ?? [],
            Finding.Warning(Codes.JobsHang, _worker?.Warning),
            .. Finding.Warnings(Codes.Configuration, UnknownKinds),
        ];

    /// <summary>A node without any kind, such as a front end, may share the other nodes' configuration.</summary>
    private IEnumerable<string> UnknownKinds =>
        from kind in options.JobKinds.Keys
        where Kinds.Count > 0 && KindNamed(kind) is null
        select $"Cluster:JobKinds:{kind} has no effect on {node.Name}, whose kinds are: {string.Join(", ", Kinds.Keys)}.";

    public override void Configure(NodeContext context)
    {
        _tasks = context.Tasks;
        foreach (
            var (name, schedule) in options.Schedules.Where(s => !Kinds.ContainsKey(s.Value.Job.ToLowerInvariant()))
        )
        {
            var known = string.Join(", ", Kinds.Keys.DefaultIfEmpty("none"));
            throw new ClusterStartException(
                $"Cluster:Schedules:{name}:Job is '{schedule.Job}'; give a kind that this program registers: {known}."
            );
        }

        foreach (var (name, configured) in options.JobKinds)
        {
            var kind = KindNamed(name) ?? name;
            KindOptions[kind] = configured.Over(KindOptions.GetValueOrDefault(kind));
        }

        if (KindOptions.SelectMany(kind => kind.Value.Validate(kind.Key)).ToList() is [_, ..] errors)
            throw new ClusterStartException(string.Join(' ', errors));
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
        node.Meters.ObserveCount(Metrics.JobsQueued, () => _scheduler?.Backlog ?? 0);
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
            KindOptions = KindOptions,
            Schedules = Schedule.AllOf(options.Schedules),
            OnRecorded = id => AttemptRecorded?.Invoke(id),
        };
        context.WhileServing.Start(
            stop =>
                context.Tasks.WatchAsync(JobsTask, "Jobs are not running", health => _worker.RunAsync(health, stop)),
            context.Log
        );
    }

    /// <summary>Returns the kind that has a class. That of a class which this node lacks is derived from its name.</summary>
    /// <exception cref="ArgumentException">Several kinds have the class.</exception>
    public string KindOf(Type job) =>
        Kinds.Where(kind => kind.Value == job).Select(kind => kind.Key).ToList() switch
        {
            [] => ControllerNames.FromType(job),
            [var only] => only,
            var several => throw new ArgumentException(
                $"{job.Name} is registered as {string.Join(" and ", several)}. Name the kind instead of the type."
            ),
        };

    /// <summary>Runs the <see cref="JobScheduler"/> for one term of the node controller.</summary>
    public async Task RunSchedulesAsync(CancellationToken stop)
    {
        var scheduler = _scheduler = new JobScheduler(
            _connection,
            options.Schedules,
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

    /// <summary>
    /// The name of an environment variable cannot have a '-' or '.', so a setting may have '_' for them.
    /// </summary>
    private string? KindNamed(string setting)
    {
        var name = setting.ToLowerInvariant();
        return Kinds.ContainsKey(name)
            ? name
            : Kinds.Keys.FirstOrDefault(kind => kind.Replace('-', '_').Replace('.', '_') == name);
    }
}

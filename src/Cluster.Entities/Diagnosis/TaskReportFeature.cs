using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;

[assembly: Module<TaskReportFeature>]

namespace ActorCluster.Diagnosis;

/// <summary>
/// Publishes the state of this node's background tasks, as a metric, as cluster events and in the
/// <see cref="TaskTable"/>.
/// </summary>
internal sealed class TaskReportFeature(NodeState node) : NodeFeature, IModule
{
    /// <summary>Stores the states of the node's tasks in the database.</summary>
    /// <value>Each node</value>
    public const string TaskReportTask = "task-report";

    public static IReadOnlyList<Migration> Tables { get; } = [new("tasks", 1, TaskTable.Statements)];

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(2);

    /// <summary>The interval between writes while only the tasks' timestamps change.</summary>
    private static readonly TimeSpan s_writeEvery = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The names of the tasks whose failure was reported as a cluster event, and whose recovery has not been reported
    /// yet.
    /// </summary>
    private readonly HashSet<string> _announced = [];

    /// <summary>
    /// The task states of the last write. A change of any of these values causes a write at the next poll.
    /// </summary>
    private List<(
        string Name,
        bool IsFailing,
        bool HasSucceeded,
        string? Error,
        DateTimeOffset? RunningSince
    )> _written = [];
    private long _writtenAt;

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        node.Meters.ObserveSeconds(Metrics.TaskFailing, () =>
            context.Tasks.LocalTasks.Select(task => (task.Name, (double?)task.FailingFor.TotalSeconds))
        );
        context.Run(
            new(TaskReportTask, "The list of background tasks is out of date", s_pollInterval, _ =>
                WriteAsync(context, membership)
            )
        );
    }

    private async Task<NextStep> WriteAsync(NodeContext context, MembershipAgent membership)
    {
        foreach (var task in context.Tasks.LocalTasks)
            Announce(task);
        var tasks = context.Tasks.Status.ToList();
        var states = tasks.ConvertAll(task =>
            (task.Name, task.IsFailing, task.LastSuccess is not null, task.LastError, task.RunningSince)
        );
        if (states.SequenceEqual(_written) && Stopwatch.GetElapsedTime(_writtenAt) < s_writeEvery)
            return NextStep.AfterPeriod;
        await node
            .AdminConnection.TransactAsync(db => new TaskTable(node.Store, db).WriteAsync(membership.Self.Id, tasks))
            .ConfigureAwait(false);
        _written = states;
        _writtenAt = Stopwatch.GetTimestamp();
        return NextStep.AfterPeriod;
    }

    /// <summary>Records a cluster event when a task starts failing, and another when it recovers.</summary>
    private void Announce(TaskHealth task)
    {
        var status = task.Status;
        var isHealthy = !status.IsFailing && status.LastSuccess >= status.LastErrorAt.GetValueOrDefault();
        string? text = null;
        if (task.Finding is { } finding && _announced.Add(task.Name))
            text = finding.Text;
        else if (isHealthy && _announced.Remove(task.Name))
            text = $"The background task {task.Name} works again on {node.Name}.";
        if (text is not null)
            node.Events.Report(ClusterEvent.New(ClusterEvent.Task, node.Name, text));
    }
}

using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.Events;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Diagnostics;

/// <summary>Publishes the state of this node's background tasks, as a metric, as events and in the <see cref="TaskTable"/>.</summary>
internal sealed class TaskReportFeature(NodeState node) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables = [new("tasks", 1, TaskTable.Statements)];

    private static readonly TimeSpan s_lookEvery = TimeSpan.FromSeconds(2);

    /// <summary>While only the times change, an idle node writes them this seldom.</summary>
    private static readonly TimeSpan s_writeEvery = TimeSpan.FromSeconds(30);

    /// <summary>The tasks whose failure is an event, and whose recovery is not one yet.</summary>
    private readonly HashSet<string> _announced = [];

    private List<(
        string Name,
        bool IsFailing,
        bool HasSucceeded,
        string? Error,
        DateTimeOffset? RunningSince
    )> _written = [];
    private long _writtenAt;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        node.Meters.ShowSeconds(
            "task.failing",
            "For how long all steps of a background task have failed.",
            "actorcluster.task.name",
            () => context.Tasks.Here.Select(task => (task.Name, (double?)task.FailingFor.TotalSeconds))
        );
        context.Run(
            new("task-report", "The list of background tasks is out of date", s_lookEvery, _ =>
                WriteAsync(context, membership)
            )
        );
    }

    private async Task<NextStep> WriteAsync(NodeContext context, MembershipAgent membership)
    {
        foreach (var task in context.Tasks.Here)
            Announce(task);
        var tasks = context.Tasks.Status.ToList();
        var states = tasks.ConvertAll(task =>
            (task.Name, task.IsFailing, task.LastSuccess is not null, task.LastError, task.RunningSince)
        );
        if (states.SequenceEqual(_written) && Stopwatch.GetElapsedTime(_writtenAt) < s_writeEvery)
            return NextStep.AfterPeriod;
        await node
            .AdminLine.TransactAsync(db => new TaskTable(node.Store, db).WriteAsync(membership.Self.Id, tasks))
            .ConfigureAwait(false);
        _written = states;
        _writtenAt = Stopwatch.GetTimestamp();
        return NextStep.AfterPeriod;
    }

    private void Announce(TaskHealth task)
    {
        var status = task.Status;
        var works = !status.IsFailing && status.LastSuccess >= status.LastErrorAt.GetValueOrDefault();
        var news =
            task.Finding is { } finding && _announced.Add(task.Name) ? finding.Text
            : works && _announced.Remove(task.Name) ? $"The background task {task.Name} works again on {node.Name}."
            : null;
        if (news is not null)
            node.Events.Tell(ClusterEvent.New(ClusterEvent.Task, node.Name, news));
    }
}

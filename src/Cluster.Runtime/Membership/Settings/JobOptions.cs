namespace ActorCluster.Jobs;

/// <summary>
/// Where jobs run and for how long. All nodes share these settings, which can be changed at run time.
/// </summary>
/// <remarks>
/// "The controller's node" is the node that currently runs the controller <c>node-controller</c>, which runs schedules
/// and hooks.
/// </remarks>
public sealed class JobOptions
{
    /// <summary>
    /// Whether jobs are spread over the nodes. If false, all jobs run on the node that runs <c>node-controller</c>.
    /// </summary>
    public bool EnableLoadbalance { get; set; } = true;

    /// <summary>
    /// The node that runs <c>node-controller</c> takes jobs before other nodes, until it runs this many at once, 0 to
    /// 1,000. That holds even above <c>AtOnce</c>. Beyond this number, it takes only kinds of job that no other node
    /// can run.
    /// </summary>
    public int ControllerRequestSize { get; set; }

    /// <summary>
    /// <c>ControllerRequestSize</c> applies only to kinds of job whose average run time is below this many
    /// milliseconds, and counts as 0 for slower ones. With 0, it applies to all kinds.
    /// </summary>
    public int ControllerThreshold { get; set; }

    /// <summary>
    /// How many jobs a node runs concurrently, 0 to 1,000. With 0, all jobs are paused. <c>ControllerRequestSize</c> is
    /// an exception to this limit.
    /// </summary>
    /// <remarks>
    /// A free slot goes to the kind with the fewest running jobs. The node keeps one slot free for each kind without a
    /// running job, up to a quarter of all slots and at least one. An assistant's answers for one user take at most a
    /// quarter, and the last quarter takes no user's second answer. A running job is never interrupted, so many users
    /// together can still fill a node.
    /// </remarks>
    public int AtOnce { get; set; } = 16;

    /// <summary>
    /// How many times a job may throw before it is <c>Failed</c>, 1 to 100. The default lasts for about 16 hours. A
    /// timeout uses up a third of them. Attempts that end because their node stops or is downed do not count.
    /// </summary>
    public int Attempts { get; set; } = 100;

    /// <summary>The time limit of each attempt of a job, 1 s to 7 days.</summary>
    /// <remarks>
    /// Code that ignores its cancellation token cannot be aborted. The diagnostics warn of it, and with 64 such jobs
    /// the node takes no more.
    /// </remarks>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromHours(1);

    /// <summary>
    /// The number of waiting jobs above which submissions are rejected, 1 to 1,000,000. Each node counts them once a
    /// second. Jobs of a kind that no running node has count too.
    /// </summary>
    public int QueueMax { get; set; } = 100_000;

    /// <summary>
    /// How many of the newest completed jobs the database keeps, 100 to 1,000,000. It keeps as many failed jobs, and as
    /// many cancelled ones. A submission is idempotent only while its job is kept.
    /// </summary>
    public int Keep { get; set; } = 100_000;

    internal IEnumerable<string> Validate()
    {
        (string Key, int Value, int Least, int Most)[] numbers =
        [
            (nameof(ControllerRequestSize), ControllerRequestSize, 0, 1_000),
            (nameof(ControllerThreshold), ControllerThreshold, 0, int.MaxValue),
            (nameof(AtOnce), AtOnce, 0, 1_000),
            (nameof(Attempts), Attempts, 1, 100),
            (nameof(QueueMax), QueueMax, 1, 1_000_000),
            (nameof(Keep), Keep, 100, 1_000_000),
        ];
        foreach (var (key, value, least, most) in numbers)
            if (value < least || value > most)
                yield return $"Cluster:Jobs:{key} is {value}; give {least} to {most}.";
        if (Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromDays(7))
            yield return $"Cluster:Jobs:Timeout is {Timeout}; give 00:00:01 to 7.00:00:00.";
    }
}

namespace ActorCluster.Hooks;

/// <summary>
/// The programs (hooks) that this node runs when it starts or stops, and when the controller starts or stops on it. The
/// controller is the cluster singleton that runs the job schedules. Each hook is a list of the program's full path and
/// its arguments; no shell is involved.
/// </summary>
public sealed class HookOptions
{
    /// <summary>
    /// The program that runs each time the node starts or rejoins, before it contacts the database, as an array of its
    /// full path and its arguments. If it fails, <c>NodeStop</c> runs, and the node's startup fails.
    /// </summary>
    public IReadOnlyList<string> NodeStart { get; set; } = [];

    /// <summary>
    /// The program that runs after the node has stopped, unless its process was killed. If it fails, the node logs a
    /// warning.
    /// </summary>
    /// <remarks>
    /// It does not run if the start was rejected because a node of the same name is running on this machine.
    /// </remarks>
    public IReadOnlyList<string> NodeStop { get; set; } = [];

    /// <summary>
    /// The program that runs when <c>node-controller</c> starts on this node. If it fails, <c>ControllerStop</c> runs.
    /// After three failures in a row, the node raises a notification, and for 5 minutes lets other nodes run the
    /// controller, which also queues the scheduled jobs.
    /// </summary>
    public IReadOnlyList<string> ControllerStart { get; set; } = [];

    /// <summary>
    /// The program that runs when <c>node-controller</c> stops on this node, as it also does after 3 s without the
    /// database. In a planned move, no other node starts the controller before this hook has ended. If it fails, the
    /// node logs a warning.
    /// </summary>
    public IReadOnlyList<string> ControllerStop { get; set; } = [];

    /// <summary>
    /// The time after which a hook or a checker's program is killed with its child processes, and counts as failed; 1 s
    /// to 10 min.
    /// </summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The extra time that stopping the controller may take because of its stop hook.</summary>
    internal TimeSpan ControllerStopTimeout => ControllerStop.Count > 0 ? Timeout : TimeSpan.Zero;

    internal IEnumerable<string> Validate() =>
        new[]
        {
            ScriptRunner.Validate("Cluster:Hooks:NodeStart", NodeStart),
            ScriptRunner.Validate("Cluster:Hooks:NodeStop", NodeStop),
            ScriptRunner.Validate("Cluster:Hooks:ControllerStart", ControllerStart),
            ScriptRunner.Validate("Cluster:Hooks:ControllerStop", ControllerStop),
            Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromMinutes(10)
                ? $"Cluster:Hooks:Timeout is {Timeout}; give 00:00:01 to 00:10:00."
                : null,
        }.OfType<string>();
}

namespace ActorCluster.Hooks;

/// <summary>
/// The programs (hooks) that this node runs when it starts or stops, and when the controller starts or stops on it. The
/// controller is the cluster singleton that runs the job schedules. Each hook is a list of the program's full path and
/// its arguments; no shell is involved.
/// </summary>
public sealed class HookOptions
{
    /// <summary>Runs before each incarnation of the node joins. If it fails, the node does not start.</summary>
    public IReadOnlyList<string> NodeStart { get; set; } = [];

    /// <summary>Runs after that incarnation has ended, unless its process was killed.</summary>
    public IReadOnlyList<string> NodeStop { get; set; } = [];

    /// <summary>
    /// Runs when the controller starts on this node. If it fails, <see cref="ControllerStop"/> runs. After three
    /// consecutive failures the controller moves to another node.
    /// </summary>
    public IReadOnlyList<string> ControllerStart { get; set; } = [];

    /// <summary>
    /// Runs when the controller stops on this node. In a planned move, no other node starts the controller before this
    /// hook has ended.
    /// </summary>
    public IReadOnlyList<string> ControllerStop { get; set; } = [];

    /// <summary>The time after which a hook is terminated and counts as failed; 1 s to 10 min.</summary>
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

namespace ActorCluster.Controller;

/// <summary>One run of a controller on one node. Thread-safe.</summary>
/// <param name="name">The controller's name.</param>
/// <param name="token">The term's fencing token.</param>
/// <param name="isOver">Computes <see cref="IsOver"/>. A test can pass its own function.</param>
public sealed class ControllerTerm(string name, long token, Func<bool> isOver)
{
    /// <summary>The controller's name.</summary>
    public string Name { get; } = name;

    /// <summary>
    /// The fencing token, which is higher than that of every earlier term. Pass it with each call to an external
    /// system, such as a database or a device. If that system rejects tokens lower than the highest it has seen, a
    /// process that was paused and resumes after its term has ended can do no harm there.
    /// </summary>
    public long Token { get; } = token;

    /// <summary>
    /// Whether the term has ended. The controller must then cause no further effects, because another node may run the
    /// next term. The value depends on this machine's elapsed time and needs no remote call, so it is also correct
    /// after a process pause.
    /// </summary>
    public bool IsOver => isOver();
}

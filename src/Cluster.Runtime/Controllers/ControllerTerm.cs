namespace ActorCluster.Controller;

/// <summary>One run of a controller. Thread-safe.</summary>
/// <param name="name">Of the controller.</param>
/// <param name="token">Its number.</param>
/// <param name="isOver">What <see cref="IsOver"/> says; tests give their own.</param>
public sealed class ControllerTerm(string name, long token, Func<bool> isOver)
{
    /// <summary>Name of the controller.</summary>
    public string Name { get; } = name;

    /// <summary>
    /// The fencing token, which is higher than that of every earlier term. A database or device that rejects tokens lower than
    /// the highest it has seen is safe from a process that was paused in the middle of a call.
    /// </summary>
    public long Token { get; } = token;

    /// <summary>
    /// No effect may follow any more: another node may run the next term. Goes by this machine's elapsed time and asks nobody, so
    /// it holds for a process that was frozen too.
    /// </summary>
    public bool IsOver => isOver();
}

namespace ActorCluster.Controller;

/// <summary>One run of a controller. Thread-safe.</summary>
/// <param name="name">Of the controller.</param>
/// <param name="token">Its number.</param>
/// <param name="isOver">What <see cref="IsOver"/> says; tests give their own.</param>
public sealed class ControllerTerm(string name, long token, Func<bool> isOver)
{
    /// <summary>Name of the controller.</summary>
    public string Name { get; } = name;

    /// <summary>Higher than that of every term before. A store or device that refuses a token below the highest it has seen is safe from a process that was frozen in the middle of a call.</summary>
    public long Token { get; } = token;

    /// <summary>No effect may follow any more: another node may run the next term. Goes by this machine's elapsed time and asks nobody, so it holds for a process that was frozen too.</summary>
    public bool IsOver => isOver();
}

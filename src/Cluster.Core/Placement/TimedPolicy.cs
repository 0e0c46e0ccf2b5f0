namespace ActorCluster.Placement;

/// <summary>Gives a program's own policy a time for its answer: while it thinks, nobody else in the cluster can choose.</summary>
internal sealed class TimedPolicy(IPlacementPolicy policy, TimeSpan limit) : IPlacementPolicy
{
    private Task<string?> _asked = Task.FromResult<string?>(null);

    public string Name => policy.Name;

    /// <exception cref="TimeoutException">It has not answered, this time or the last one that it was asked.</exception>
    public string? Choose(PlacementQuestion question)
    {
        if (!_asked.IsCompleted)
            throw new TimeoutException("it has not answered the question before this one yet");
        _asked = Task.Factory.StartNew(
            () => policy.Choose(question),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        return Task.WaitAny([_asked], limit) == 0
            ? _asked.GetAwaiter().GetResult()
            : throw new TimeoutException($"it has not answered within {limit.TotalMilliseconds:0} ms");
    }
}

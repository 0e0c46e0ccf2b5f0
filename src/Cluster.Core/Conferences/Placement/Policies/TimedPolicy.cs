namespace ActorCluster.Placement;

/// <summary>
/// Applies a time limit to the application's policy. While a policy runs, no other placement in the cluster can
/// proceed.
/// </summary>
internal sealed class TimedPolicy(IPlacementPolicy policy, TimeSpan limit) : IPlacementPolicy
{
    private Task<string?> _lastCall = Task.FromResult<string?>(null);

    public string Name => policy.Name;

    /// <exception cref="TimeoutException">
    /// The policy has not returned in time, or its previous call is still running. <see cref="Placer"/> appends the
    /// message to the policy's name in the decision's reason, so "it" in the message is the policy.
    /// </exception>
    public string? Choose(PlacementQuestion question)
    {
        if (!_lastCall.IsCompleted)
            throw new TimeoutException("its previous call is still running");
        _lastCall = Task.Factory.StartNew(
            () => policy.Choose(question),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        return Task.WaitAny([_lastCall], limit) == 0
            ? _lastCall.GetAwaiter().GetResult()
            : throw new TimeoutException($"it did not return within {limit.TotalMilliseconds:0} ms");
    }
}

namespace ActorCluster.Gateway;

/// <summary>Limits how many rooms this node resumes at once. Thread-safe.</summary>
/// <remarks>
/// The clients of a failed node bring tens of thousands. All at once, their calls would wait so long that they are sent again,
/// and the users' lists and open rooms would wait behind them.
/// </remarks>
internal sealed class ResumeGate(TimeProvider time)
{
    public const int AtOnce = 64;

    /// <summary>A room that does not answer keeps its place no longer, so that it does not hold up the others.</summary>
    public static readonly TimeSpan PlaceKeptFor = TimeSpan.FromMilliseconds(250);

    private readonly SemaphoreSlim _places = new(AtOnce);

    /// <summary>Starts one connection's resumes in their order. Connections take turns.</summary>
    /// <param name="resumes">Each starts one, and never throws.</param>
    /// <param name="closed">Ends the wait; the rest is not started.</param>
    public async Task StartAsync(IEnumerable<Func<Task>> resumes, CancellationToken closed)
    {
        foreach (var start in resumes)
        {
            var entered = _places.WaitAsync(closed);
            await entered.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!entered.IsCompletedSuccessfully)
                return;
            _ = LeaveAfterAsync(start());
        }
    }

    private async Task LeaveAfterAsync(Task resume)
    {
        await resume.WaitAsync(PlaceKeptFor, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _places.Release();
    }
}

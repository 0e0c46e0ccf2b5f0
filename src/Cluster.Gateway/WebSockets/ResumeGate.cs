namespace ActorCluster.Gateway;

/// <summary>
/// Limits how many room streams this node resumes concurrently for reconnecting clients. Thread-safe.
/// </summary>
/// <remarks>
/// The clients of a failed node resume tens of thousands of rooms, each with a call to the application's policy, and
/// some with a call to the room. Without a limit, those calls would queue for so long that they time out and are
/// retried. They would also delay the loading of room lists, and of the rooms that users have open.
/// </remarks>
internal sealed class ResumeGate(TimeProvider time)
{
    public const int ConcurrentMax = 64;

    /// <summary>
    /// The maximum time for which one resume holds a slot, so that a room that does not reply cannot delay the others.
    /// </summary>
    public static readonly TimeSpan SlotTimeout = TimeSpan.FromMilliseconds(250);

    private readonly SemaphoreSlim _slots = new(ConcurrentMax);

    /// <summary>Starts one connection's resumes in their order. Connections take turns.</summary>
    /// <param name="resumes">The functions that each start one resume. They must not throw.</param>
    /// <param name="closed">Cancels the wait for a slot. The remaining resumes are then not started.</param>
    public async Task StartAsync(IEnumerable<Func<Task>> resumes, CancellationToken closed)
    {
        foreach (var start in resumes)
        {
            var entered = _slots.WaitAsync(closed);
            await entered.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!entered.IsCompletedSuccessfully)
                return;
            _ = ReleaseSlotAfterAsync(start());
        }
    }

    private async Task ReleaseSlotAfterAsync(Task resume)
    {
        await resume.WaitAsync(SlotTimeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _slots.Release();
    }
}

namespace ActorCluster.Media.Janus;

/// <summary>
/// One of a participant's two WebRTC peer connections, for sending or for receiving. Calls that change it run one at a
/// time.
/// </summary>
internal abstract class JanusPeer(JanusRoom room, string user, MediaWay way, CandidateFilter candidates)
{
    private readonly SemaphoreSlim _gate = new(1, 1);

    public string User { get; } = user;

    public MediaWay Way { get; } = way;

    /// <summary>The connection's plugin handle; null while there is no connection.</summary>
    public JanusHandle? Handle { get; private set; }

    protected JanusRoom Room { get; } = room;

    protected CandidateFilter Candidates { get; } = candidates;

    /// <summary>Passes further ICE candidates of the browser to Janus.</summary>
    public Task AddCandidatesAsync(IReadOnlyList<string> found, CancellationToken cancel) =>
        RunExclusiveAsync(
            async () =>
            {
                if (Handle is not { } handle)
                    throw new MediaException(
                        MediaFailure.NotThere,
                        $"{User} has no connection for {Way}. Publish or subscribe first."
                    );
                var accepted = found.Take(CandidateFilter.Max).Select(Candidates.Accept).OfType<string>().ToList();
                if (accepted.Count > 0)
                    await handle.TrickleAsync(accepted, cancel).ConfigureAwait(false);
            },
            cancel
        );

    /// <summary>Ends the connection, if there is one.</summary>
    public Task StopAsync(CancellationToken cancel) => RunExclusiveAsync(EndAsync, cancel);

    /// <summary>
    /// Cleans up a connection that Janus has ended. A connection that has begun since is not affected.
    /// </summary>
    public Task DropAsync(JanusHandle ended) =>
        RunExclusiveAsync(() => Handle == ended ? EndAsync() : Task.CompletedTask, CancellationToken.None);

    protected async Task RunExclusiveAsync(Func<Task> call, CancellationToken cancel)
    {
        await _gate.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            await call().ConfigureAwait(false);
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>
    /// Replaces the previous connection with a new one. If the first request fails, there is no connection afterwards.
    /// </summary>
    protected async Task<JanusMessage> BeginAsync(
        Func<JanusHandle, Task<JanusMessage>> firstRequest,
        CancellationToken cancel
    )
    {
        await EndAsync().ConfigureAwait(false);
        Handle = await Room.AttachAsync(this, cancel).ConfigureAwait(false);
        try
        {
            return await firstRequest(Handle).ConfigureAwait(false);
        }
        catch
        {
            await EndAsync().ConfigureAwait(false);
            throw;
        }
    }

    protected async Task EndAsync()
    {
        if (Handle is not { } handle)
            return;
        Handle = null;
        Room.Forget(handle);
        await handle.DetachAsync().ConfigureAwait(false);
    }
}

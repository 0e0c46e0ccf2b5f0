namespace ActorCluster.Media.Janus;

/// <summary>
/// One of a participant's two WebRTC peer connections, for sending or for receiving. Calls that change it run one at a
/// time.
/// </summary>
internal abstract class JanusEnd(JanusRoom room, string user, MediaWay way, Candidates candidates)
{
    private readonly SemaphoreSlim _gate = new(1, 1);

    public string Person { get; } = user;

    public MediaWay Way { get; } = way;

    /// <summary>The connection's plugin handle; null while there is no connection.</summary>
    public JanusHandle? Handle { get; private set; }

    protected JanusRoom Room { get; } = room;

    protected Candidates Candidates { get; } = candidates;

    /// <summary>Passes further ICE candidates of the browser to Janus.</summary>
    public Task AddAsync(IReadOnlyList<string> found, CancellationToken cancel) =>
        InTurnAsync(
            async () =>
            {
                if (Handle is not { } handle)
                    throw new MediaException(
                        MediaFailure.NotThere,
                        $"{Person} has no connection for {Way}. Begin it first."
                    );
                var accepted = found.Take(Candidates.Max).Select(Candidates.Take).OfType<string>().ToList();
                if (accepted.Count > 0)
                    await handle.TrickleAsync(accepted, cancel).ConfigureAwait(false);
            },
            cancel
        );

    /// <summary>Ends the connection, if there is one.</summary>
    public Task StopAsync(CancellationToken cancel) => InTurnAsync(EndAsync, cancel);

    /// <summary>
    /// Cleans up a connection that Janus has ended. A connection that has begun since is not affected.
    /// </summary>
    public Task DropAsync(JanusHandle ended) =>
        InTurnAsync(() => Handle == ended ? EndAsync() : Task.CompletedTask, CancellationToken.None);

    protected async Task InTurnAsync(Func<Task> call, CancellationToken cancel)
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
    protected async Task<JanusMessage> BeginAsync(Func<JanusHandle, Task<JanusMessage>> first, CancellationToken cancel)
    {
        await EndAsync().ConfigureAwait(false);
        Handle = await Room.AttachAsync(this, cancel).ConfigureAwait(false);
        try
        {
            return await first(Handle).ConfigureAwait(false);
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

namespace ActorCluster.Media.Janus;

/// <summary>One of the two connections of a person. One call at a time changes it.</summary>
internal abstract class JanusEnd(JanusRoom room, string person, MediaWay way, Candidates candidates)
{
    private readonly SemaphoreSlim _turn = new(1, 1);

    public string Person { get; } = person;

    public MediaWay Way { get; } = way;

    /// <summary>Null while there is no connection.</summary>
    public JanusHandle? Handle { get; private set; }

    protected JanusRoom Room { get; } = room;

    protected Candidates Candidates { get; } = candidates;

    /// <summary>Tells the server where the browser may be reached too.</summary>
    public Task AddAsync(IReadOnlyList<string> found, CancellationToken cancel) =>
        InTurnAsync(
            async () =>
            {
                if (Handle is not { } handle)
                    throw new MediaException(
                        MediaFailure.NotThere,
                        $"{Person} has no connection for {Way}. Begin it first."
                    );
                var taken = found.Take(Candidates.Max).Select(Candidates.Take).OfType<string>().ToList();
                if (taken.Count > 0)
                    await handle.TrickleAsync(taken, cancel).ConfigureAwait(false);
            },
            cancel
        );

    /// <summary>Ends the connection, if there is one.</summary>
    public Task StopAsync(CancellationToken cancel) => InTurnAsync(EndAsync, cancel);

    /// <summary>Janus has ended this connection; one that began since goes on.</summary>
    public Task DropAsync(JanusHandle ended) =>
        InTurnAsync(() => Handle == ended ? EndAsync() : Task.CompletedTask, CancellationToken.None);

    protected async Task InTurnAsync(Func<Task> call, CancellationToken cancel)
    {
        await _turn.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            await call().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Begins a connection in place of the former one; where its first request fails, there is none.</summary>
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

using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// The entity subscriptions of one connection, each under the id of the <c>follow</c> command that opened it.
/// Thread-safe.
/// </summary>
/// <remarks>
/// A stream holds only a cursor. It reads further events only while the connection's send queue has capacity, so events
/// do not pile up in memory for a slow client.
/// </remarks>
internal sealed class EntityStreams(GatewaySession session)
{
    private static readonly Rejection s_tooMany = new(
        "TooManyEntities",
        $"A connection can follow at most {GatewayLimits.EntitiesPerSession} entities; stop following one first."
    );

    /// <summary>The same error as a command to a deleted entity gets.</summary>
    public static readonly Rejection Deleted = new("Rejected", JsonResult.Deleted);

    private static readonly Rejection s_idInUse = new(
        Rejection.BadCommand,
        "A stream has this id already; give each follow an id of its own."
    );
    private static readonly Rejection s_unfollowed = new(
        Rejection.BadCommand,
        "The stream was unfollowed before it began."
    );

    /// <summary>
    /// Limits concurrent policy calls. A policy may use a database, and calls that wait for its connection pool would
    /// time out.
    /// </summary>
    private static readonly ParallelOptions s_recheckParallelism = new() { MaxDegreeOfParallelism = 16 };

    private readonly Lock _lock = session.Lock;
    private readonly Dictionary<long, EntitySubscription> _streams = [];
    private int _rechecks;

    /// <summary>The number of rechecks that have begun. Each outdates the policy's earlier decisions.</summary>
    public int Rechecks => Volatile.Read(ref _rechecks);

    /// <summary>
    /// Sends the reply, starts the stream and returns null, or returns a rejection for the caller to send.
    /// </summary>
    public async Task<Rejection?> FollowAsync(long id, ExposedKind kind, EntityFields fields)
    {
        // The stream is registered before the policy is asked, so that no recheck misses it.
        var stream = new EntitySubscription(id, kind, fields.Id);
        lock (_lock)
        {
            if (_streams.Count >= GatewayLimits.EntitiesPerSession)
                return s_tooMany;
            if (!_streams.TryAdd(id, stream))
                return s_idInUse;
        }

        try
        {
            if (await kind.AuthorizeWatchAsync(session.Caller, fields.Id).ConfigureAwait(false) is { } denied)
                return denied;
            var bounds = await kind.Fanouts.BoundsAsync(stream.Key).ConfigureAwait(false);
            if (bounds.IsDeleted)
                return Deleted;
            var (after, at) = await FindStartAsync(stream, bounds, fields.Cursor.After, fields.Cursor.At)
                .ConfigureAwait(false);
            lock (_lock)
            {
                if (stream.EndedBy is { } reason)
                    return reason;
                stream.IsOpen = true;
                session.Commands.SendReply(EntityFrames.Following(id, after, at));
            }

            _ = RunAsync(stream, after, at);
            return null;
        }
        finally
        {
            if (!stream.IsOpen)
                End(stream, Failures.Unexpected);
        }
    }

    public void Unfollow(long id)
    {
        lock (_lock)
        {
            if (_streams.TryGetValue(id, out var stream))
                End(stream, s_unfollowed, notifyClient: false);
        }
    }

    public void EndAll(Rejection reason)
    {
        lock (_lock)
        {
            foreach (var stream in _streams.Values.ToList())
                End(stream, reason);
        }
    }

    /// <summary>
    /// Asks the policy again about each stream, and pauses the streams meanwhile. Returns the number of streams that
    /// were ended.
    /// </summary>
    public async Task<int> RecheckAsync()
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        List<EntitySubscription> streams;
        lock (_lock)
        {
            _rechecks++;
            streams = [.. _streams.Values];
            foreach (var stream in streams)
                stream.Rechecks = Task.WhenAll(stream.Rechecks, done.Task);
        }

        var ended = 0;
        await Parallel
            .ForEachAsync(streams, s_recheckParallelism, async (stream, _) =>
            {
                var denied = await stream.Kind.AuthorizeWatchAsync(session.Caller, stream.Entity).ConfigureAwait(false);
                if (denied is not null && End(stream, denied))
                    Interlocked.Increment(ref ended);
            })
            .ConfigureAwait(false);
        done.SetResult();
        return ended;
    }

    /// <summary>Ends the streams that the policy now denies. If it fails, the remaining ones go on.</summary>
    public async Task ReviewAsync()
    {
        List<EntitySubscription> streams;
        lock (_lock)
            streams = [.. _streams.Values];
        foreach (var stream in streams)
        {
            var rejection = await stream.Kind.AuthorizeWatchAsync(session.Caller, stream.Entity).ConfigureAwait(false);
            if (rejection is { RetryAfterMs: not null })
                return;
            if (rejection is not null)
                End(stream, rejection);
        }
    }

    /// <summary>
    /// Returns the start position: the client's cursor, or an earlier one if the database has lost the event at that
    /// cursor.
    /// </summary>
    private static async Task<(long After, long At)> FindStartAsync(
        EntitySubscription stream,
        StreamBounds bounds,
        long requested,
        long requestedAt
    )
    {
        var after = await stream
            .Kind.Fanouts.FindLastCommonEventAsync(stream.Key, requested, requestedAt, bounds)
            .ConfigureAwait(false);
        if (after == requested && requestedAt > 0)
            return (after, requestedAt);
        if (after == bounds.Head && bounds.HeadAt > 0)
            return (after, bounds.HeadAt);
        return (after, await stream.Kind.Fanouts.TimeOfCursorAsync(stream.Key, after).ConfigureAwait(false));
    }

    private async Task RunAsync(EntitySubscription stream, long after, long at)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(session.Closed, stream.Ended.Token);
        using var reader = new FanoutReader<JsonItem>(stream.Kind.Fanouts, stream.Key, after, at);
        try
        {
            await foreach (var item in reader.ReadAsync(stop.Token).ConfigureAwait(false))
            {
                if (!await TrySendAsync(stream, item).ConfigureAwait(false))
                    return;
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The stream or its connection has ended.
        }
        catch (Exception cause)
        {
            if (cause is not (CallFailedException or InvalidDataException))
                session.Log.SessionFailed(cause, session.User);
            var isTransient = cause is CallFailedException { IsRetryable: true };
            End(
                stream,
                isTransient ? Failures.ToRejection(cause)! : stream.Kind.ReportFailure(stream.Entity, cause.Message)
            );
        }
    }

    /// <summary>
    /// Sends an event once no recheck is running. Returns false if the stream or its connection has ended.
    /// </summary>
    private async Task<bool> TrySendAsync(EntitySubscription stream, JsonItem item)
    {
        if (item.Content.IsDeletion)
        {
            End(stream, Deleted);
            return false;
        }

        await session.Writer.WaitForCapacityAsync().ConfigureAwait(false);
        var frame = EntityFrames.Event(stream.Id, stream.Kind.Upgraded(item));
        while (true)
        {
            Task rechecks;
            lock (_lock)
            {
                if (stream.EndedBy is not null || session.Writer.IsClosing)
                    return false;
                rechecks = stream.Rechecks;
                if (rechecks.IsCompleted)
                {
                    session.Writer.Send(frame);
                    return true;
                }
            }

            await rechecks.ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Ends a stream, and returns false if it had already ended. For a stream that is still opening, the reason becomes
    /// the reply to <c>follow</c>.
    /// </summary>
    private bool End(EntitySubscription stream, Rejection reason, bool notifyClient = true)
    {
        lock (_lock)
        {
            if (stream.EndedBy is not null)
                return false;
            stream.EndedBy = reason;
            _streams.Remove(stream.Id);
            if (stream.IsOpen && notifyClient)
                session.Writer.Send(EntityFrames.Unfollowed(stream.Id, reason));
        }

        // Cancel asynchronously: callbacks must not run under the session's lock, which the caller may hold.
        _ = stream.Ended.CancelAsync();
        return true;
    }

    /// <summary>The state of one entity subscription. It is changed under the session's lock.</summary>
    private sealed class EntitySubscription(long id, ExposedKind kind, string entity)
    {
        public long Id => id;

        public ExposedKind Kind => kind;

        public string Entity => entity;

        public string Key { get; } = kind.KeyOf(entity);

        public CancellationTokenSource Ended { get; } = new();

        /// <summary>True once the <c>ok</c> reply to <c>follow</c> has been sent.</summary>
        public bool IsOpen { get; set; }

        public Rejection? EndedBy { get; set; }

        /// <summary>Completes when all rechecks that have begun are done.</summary>
        public Task Rechecks { get; set; } = Task.CompletedTask;
    }
}

using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The entities that a connection follows, each under the id of its <c>follow</c>. Thread-safe.</summary>
/// <remarks>A stream holds only a cursor. It reads on when the connection has room, so a slow client fills no buffer.</remarks>
internal sealed class EntityStreams(GatewaySession session)
{
    private static readonly Rejection s_tooMany = new(
        "TooManyEntities",
        $"One connection follows at most {GatewayLimits.EntitiesPerSession} entities; stop following one first."
    );

    private static readonly Rejection s_idInUse = new(
        Rejection.BadCommand,
        "A stream has this id already; give each follow an id of its own."
    );
    private static readonly Rejection s_unfollowed = new(
        Rejection.BadCommand,
        "The stream was unfollowed before it began."
    );

    /// <summary>A policy may use a database, and a call that waits for its pool would run out of time.</summary>
    private static readonly ParallelOptions s_rechecksAtOnce = new() { MaxDegreeOfParallelism = 16 };

    private readonly Lock _lock = session.Lock;
    private readonly Dictionary<long, Followed> _streams = [];

    /// <summary>Answers and begins the stream, or returns the rejection.</summary>
    public async Task<Rejection?> FollowAsync(long id, OpenKind kind, EntityFields fields)
    {
        // It is listed before the policy is asked, so that no recheck misses it.
        var stream = new Followed(id, kind, fields.Id);
        lock (_lock)
        {
            if (_streams.Count >= GatewayLimits.EntitiesPerSession)
                return s_tooMany;
            if (!_streams.TryAdd(id, stream))
                return s_idInUse;
        }

        try
        {
            if (await kind.WhyNotWatchAsync(session.Caller, fields.Id).ConfigureAwait(false) is { } denied)
                return denied;
            var (after, at) = await FindStartAsync(stream, fields.Cursor.After, fields.Cursor.At).ConfigureAwait(false);
            lock (_lock)
            {
                if (stream.EndedBy is { } reason)
                    return reason;
                stream.IsOpen = true;
                session.Commands.Answer(EntityFrames.Following(id, after, at));
            }

            _ = RunAsync(stream, after);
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
                End(stream, s_unfollowed, tellsClient: false);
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

    /// <summary>Asks the policy again about each stream, which sends nothing meanwhile. Returns how many have ended.</summary>
    public async Task<int> RecheckAsync()
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        List<Followed> streams;
        lock (_lock)
        {
            streams = [.. _streams.Values];
            foreach (var stream in streams)
                stream.Rechecks = Task.WhenAll(stream.Rechecks, done.Task);
        }

        var ended = 0;
        await Parallel
            .ForEachAsync(streams, s_rechecksAtOnce, async (stream, _) =>
            {
                var denied = await stream.Kind.WhyNotWatchAsync(session.Caller, stream.Entity).ConfigureAwait(false);
                if (denied is not null && End(stream, denied))
                    Interlocked.Increment(ref ended);
            })
            .ConfigureAwait(false);
        done.SetResult();
        return ended;
    }

    /// <summary>The client's cursor, unless the database has lost the event there.</summary>
    private static async Task<(long After, long At)> FindStartAsync(Followed stream, long claimed, long claimedAt)
    {
        var bounds = await stream.Kind.Relays.BoundsAsync(stream.Key).ConfigureAwait(false);
        var after = await stream.Kind.Relays.SharedAsync(stream.Key, claimed, claimedAt, bounds).ConfigureAwait(false);
        return (
            after,
            after == claimed && claimedAt > 0 ? claimedAt
            : after == bounds.Head ? bounds.HeadAt
            : 0
        );
    }

    private async Task RunAsync(Followed stream, long after)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(session.Closed, stream.Ended.Token);
        using var reader = new RelayReader<JsonItem>(stream.Kind.Relays, stream.Key, after);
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
            if (cause is not (HostException or InvalidDataException))
                session.Log.SessionFailed(cause, session.User);
            var isTransient = cause is HostException { IsRetryable: true };
            End(stream, isTransient ? Failures.Of(cause)! : stream.Kind.Faulted(stream.Entity, cause.Message));
        }
    }

    /// <summary>False if the stream or its connection has ended.</summary>
    private async Task<bool> TrySendAsync(Followed stream, JsonItem item)
    {
        await session.Writer.UntilRoomyAsync().ConfigureAwait(false);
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

    /// <summary>False if it had ended. A stream that is still opening gets the reason as its answer.</summary>
    private bool End(Followed stream, Rejection reason, bool tellsClient = true)
    {
        lock (_lock)
        {
            if (stream.EndedBy is not null)
                return false;
            stream.EndedBy = reason;
            _streams.Remove(stream.Id);
            if (stream.IsOpen && tellsClient)
                session.Writer.Send(EntityFrames.Unfollowed(stream.Id, reason));
        }

        _ = stream.Ended.CancelAsync(); // Its callbacks must not run under the session's lock, which the caller may hold.
        return true;
    }

    /// <summary>One stream. It is changed under the session's lock.</summary>
    private sealed class Followed(long id, OpenKind kind, string entity)
    {
        public long Id => id;

        public OpenKind Kind => kind;

        public string Entity => entity;

        public string Key { get; } = kind.KeyOf(entity);

        public CancellationTokenSource Ended { get; } = new();

        /// <summary>Its <c>ok</c> is sent.</summary>
        public bool IsOpen { get; set; }

        public Rejection? EndedBy { get; set; }

        /// <summary>Completes when all rechecks that have begun are done.</summary>
        public Task Rechecks { get; set; } = Task.CompletedTask;
    }
}

using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>The subscriptions of one connection.</summary>
internal readonly record struct ReviewedConnection(Subscriber Rooms, EntityStreams? Entities = null);

/// <summary>
/// Asks the application's policies about every open subscription once a minute, so that a permission also ends when
/// nobody calls for a recheck. Thread-safe.
/// </summary>
/// <remarks>
/// Unlike a recheck, a review holds no event back, and a policy that fails ends nothing. If the policy is too slow for
/// all connections, the reviews come later.
/// </remarks>
internal sealed class PolicyReviews(Func<IEnumerable<ReviewedConnection>> connections, ILogger log)
{
    private static readonly ParallelOptions s_parallelism = new() { MaxDegreeOfParallelism = 4 };

    private readonly SemaphoreSlim _pass = new(1);

    /// <summary>Begins the reviews that are due, unless earlier ones still run.</summary>
    public void Tick()
    {
        if (_pass.CurrentCount > 0)
            _ = RunAsync(Environment.TickCount64);
    }

    /// <summary>Reviews the connections that are due by a value of <see cref="Environment.TickCount64"/>.</summary>
    public async Task RunAsync(long dueBy)
    {
        await _pass.WaitAsync().ConfigureAwait(false);
        try
        {
            var due = connections().Where(connection => connection.Rooms.ReviewAt <= dueBy).ToList();
            await Parallel.ForEachAsync(due, s_parallelism, (one, _) => ReviewAsync(one)).ConfigureAwait(false);
        }
        finally
        {
            _pass.Release();
        }
    }

    private async ValueTask ReviewAsync(ReviewedConnection connection)
    {
        connection.Rooms.ReviewAt = Environment.TickCount64 + Subscriber.ReviewEveryMs;
        try
        {
            await connection.Rooms.ReviewAsync().ConfigureAwait(false);
            if (connection.Entities is { } entities)
                await entities.ReviewAsync().ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            log.SessionFailed(cause, connection.Rooms.User);
        }
    }
}

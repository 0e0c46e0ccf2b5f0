namespace ActorCluster.Gateway;

/// <summary>
/// Limits the concurrent HTTP API requests and hub commands on this node, per user and in total. Thread-safe.
/// </summary>
internal sealed class ApiLimits
{
    private readonly ConcurrencyLimiter _requests = new(perUser: GatewayLimits.PendingCommands, total: 4_096);

    /// <summary>
    /// A stricter limit for searches, which read many rows over the database connections that rooms also need.
    /// </summary>
    private readonly ConcurrencyLimiter _searches = new(perUser: 2, total: 16);

    /// <summary>
    /// Wraps a route's handler in the limit. Event streams are exempt, because they count against the node's connection
    /// limit instead.
    /// </summary>
    public Func<ApiCall, Task> Wrap(string pattern, Func<ApiCall, Task> handle)
    {
        if (pattern.EndsWith("/events", StringComparison.Ordinal))
            return handle;
        var isSearch = pattern.Split('/')[^1] is "search" or "directory";
        return call => RunAsync(call.Caller.User, isSearch, () => handle(call));
    }

    public async Task RunAsync(string user, bool isSearch, Func<Task> handle)
    {
        var limiter = isSearch ? _searches : _requests;
        if (!limiter.TryEnter(user))
            throw ApiProblem.Retryable(
                "Busy",
                "Too many such requests are in progress; wait for their responses first."
            );
        try
        {
            await handle().ConfigureAwait(false);
        }
        finally
        {
            limiter.Leave(user);
        }
    }
}

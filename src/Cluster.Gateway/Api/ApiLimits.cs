namespace ActorCluster.Gateway;

/// <summary>Bounds the requests that are under way on this node, for each user and for all. Thread-safe.</summary>
internal sealed class ApiLimits
{
    private readonly Places _requests = new(GatewayLimits.Unanswered, 4_096);

    /// <summary>A search reads many rows, through the connections that rooms need too.</summary>
    private readonly Places _searches = new(2, 16);

    /// <summary>Streams count as connections instead.</summary>
    public Func<ApiCall, Task> Around(string pattern, Func<ApiCall, Task> handle) =>
        pattern.EndsWith("/events", StringComparison.Ordinal)
            ? handle
            : call =>
                WithinAsync(call.Caller.User, isSearch: pattern.Split('/')[^1] is "search" or "directory", () =>
                    handle(call)
                );

    public async Task WithinAsync(string user, bool isSearch, Func<Task> handle)
    {
        var places = isSearch ? _searches : _requests;
        if (!places.TryEnter(user))
            throw ApiProblem.Later("Busy", "Too many such requests are under way; wait for their answers first.");
        try
        {
            await handle().ConfigureAwait(false);
        }
        finally
        {
            places.Leave(user);
        }
    }
}

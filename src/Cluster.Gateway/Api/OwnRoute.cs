namespace ActorCluster.Gateway;

/// <summary>A route with a handler of its own, as for pages with a cursor, or for files.</summary>
internal sealed record OwnRoute(string Target, string Id, string Summary, Func<ApiCall, Task> Handle)
    : Route(Target, Id, Summary)
{
    /// <summary>The names of its query and header parameters among those of <c>openapi-parts.json</c>.</summary>
    public IReadOnlyList<string> Parameters { get; init; } = [];
}

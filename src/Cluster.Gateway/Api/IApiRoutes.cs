namespace ActorCluster.Gateway;

/// <summary>The routes that another package adds to the HTTP API. Register it as a singleton.</summary>
internal interface IApiRoutes
{
    IEnumerable<(string Method, string Pattern, Func<ApiCall, Task> Handle)> Routes { get; }
}

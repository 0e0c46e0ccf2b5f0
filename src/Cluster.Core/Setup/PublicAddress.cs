namespace ActorCluster.Hosting;

/// <summary>
/// Holds <c>Cluster:PublicUrl</c> once the node starts. Middleware cannot ask the node, because an application's tests
/// may serve requests without one.
/// </summary>
internal sealed class PublicAddress
{
    public Uri? Url { get; set; }
}

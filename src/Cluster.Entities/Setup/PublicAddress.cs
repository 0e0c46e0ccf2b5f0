namespace ActorCluster.Hosting;

/// <summary>
/// Holds <c>Cluster:PublicUrl</c> once the node starts. Middleware cannot ask the node, because an application's tests
/// may serve requests without one.
/// </summary>
internal sealed class PublicAddress
{
    private Action<Uri>? _waiting;
    private bool _isSet;

    public Uri? Url { get; private set; }

    /// <summary>Is called once, before the first request.</summary>
    public void Set(Uri? url)
    {
        (Url, _isSet) = (url, true);
        if (url is not null)
            _waiting?.Invoke(url);
    }

    /// <summary>Runs an action as soon as the URL is known, and never if there is none.</summary>
    public void WhenKnown(Action<Uri> use)
    {
        if (!_isSet)
            _waiting += use;
        else if (Url is { } url)
            use(url);
    }
}

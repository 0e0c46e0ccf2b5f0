using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>The stores and objects that have failed during one sweep, which goes on without them.</summary>
internal sealed class SweepFailures
{
    private readonly Dictionary<string, HostException> _stores = [];
    private (string Store, string Message)? _firstOfObject;
    private long _objects;

    public bool Has(string store) => _stores.ContainsKey(store);

    public void Add(string store, HostException cause)
    {
        if (!cause.IsOfOneObject)
            _stores[store] = cause;
        else if (_objects++ == 0)
            _firstOfObject = (store, cause.Message);
    }

    /// <exception cref="HostException">Something has failed.</exception>
    public void ThrowIfAny()
    {
        if (_stores.Count > 0)
        {
            var (store, failure) = _stores.First();
            var hasAdvice = failure.Message.Contains("actorcluster files", StringComparison.Ordinal);
            throw HostException.OfFileStore(
                store,
                hasAdvice ? failure.Message : $"{failure.Message} {FileStores.ForgetAdvice(store)}"
            );
        }

        if (_firstOfObject is { } first)
            throw HostException.OfFileStore(
                first.Store,
                $"{_objects} deleted files are left. {first.Message}",
                isOfOneObject: true
            );
    }
}

using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Collects the stores and objects that failed during one run of <see cref="FileSweeper"/>, which continues without
/// them.
/// </summary>
internal sealed class SweepFailures
{
    private readonly Dictionary<string, HostException> _stores = [];
    private (string Store, string Message)? _firstObjectFailure;
    private long _failedObjectCount;

    /// <summary>Returns whether the whole store has failed.</summary>
    public bool Has(string store) => _stores.ContainsKey(store);

    public void Add(string store, HostException cause)
    {
        if (!cause.IsOfOneObject)
            _stores[store] = cause;
        else if (_failedObjectCount++ == 0)
            _firstObjectFailure = (store, cause.Message);
    }

    /// <exception cref="HostException">A store or an object has failed.</exception>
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

        if (_firstObjectFailure is { } first)
            throw HostException.OfFileStore(
                first.Store,
                $"{_failedObjectCount} deleted files are left. {first.Message}",
                isOfOneObject: true
            );
    }
}

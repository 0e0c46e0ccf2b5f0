using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>The stores and objects that have failed during one sweep, which goes on without them.</summary>
internal sealed class SweepFailures
{
    private readonly Dictionary<string, HostException> _stores = [];
    private readonly FileTally _objects = new();

    /// <summary>False for a failure of the database, which ends the sweep.</summary>
    public static bool IsOfStore(HostException cause) => cause.InnerException is null;

    public bool Has(string store) => _stores.ContainsKey(store);

    public void Add(string store, HostException cause)
    {
        if (cause.IsOfOneObject) _objects.Skip(cause.Message);
        else _stores[store] = cause;
    }

    /// <exception cref="HostException">Something has failed.</exception>
    public void ThrowIfAny()
    {
        if (_stores.Count > 0)
        {
            var (store, failure) = _stores.First();
            var hasAdvice = failure.Message.Contains("files forget", StringComparison.Ordinal);
            throw new HostException(
                HostFailure.StoreUnavailable, hasAdvice ? failure.Message : $"{failure.Message} {FileStores.ForgetAdvice(store)}");
        }

        if (_objects.Problems is not [var first, ..]) return;
        throw new HostException(HostFailure.StoreUnavailable, $"{_objects.Skipped} deleted files are left. {first}")
        {
            IsOfOneObject = true,
        };
    }
}

using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Collects the failures of whole file stores and of single objects during one run of <see cref="FileSweeper"/>. The
/// sweeper skips what has failed, deletes the rest, and calls <see cref="ThrowIfAny"/> at the end.
/// </summary>
internal sealed class SweepFailures
{
    private readonly Dictionary<string, CallFailedException> _stores = [];
    private (string Store, string Message)? _firstObjectFailure;
    private long _failedObjectCount;

    public StoreAccess AccessTo(string store) => _stores.ContainsKey(store) ? StoreAccess.None : StoreAccess.Full;

    /// <summary>Records a failed call to a file store, as a failure of either the whole store or one object.</summary>
    public void Add(string store, CallFailedException cause)
    {
        if (!cause.AffectsOneObjectOnly)
            _stores[store] = cause;
        else if (_failedObjectCount++ == 0)
            _firstObjectFailure = (store, cause.Message);
    }

    /// <exception cref="CallFailedException">A store or an object has failed.</exception>
    public void ThrowIfAny()
    {
        if (_stores.Count > 0)
        {
            var (store, failure) = _stores.First();
            throw CallFailedException.OfFileStore(
                store,
                failure.HasAdvice ? failure.Message : $"{failure.Message} {FileStores.ForgetAdvice(store)}"
            );
        }

        if (_firstObjectFailure is { } first)
            throw CallFailedException.OfFileStore(
                first.Store,
                $"{_failedObjectCount} deleted files are left. {first.Message} "
                    + "Their contents could not be removed from the file store.",
                affectsOneObjectOnly: true
            );
    }
}

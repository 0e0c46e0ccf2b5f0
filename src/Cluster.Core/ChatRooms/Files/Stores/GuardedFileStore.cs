using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Security.Authentication;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Wraps an external file store. It allows writes and deletions only while the store has its <see cref="StoreMarker"/>
/// and no other database has adopted it (see <see cref="StoreAdoption"/>). It also turns the store's failures into
/// <see cref="CallFailedException"/> and into warnings. Thread-safe.
/// </summary>
internal sealed class GuardedFileStore(IFileStore store, FileTables tables, FileOwners owners) : IFileStore
{
    /// <summary>
    /// If more objects than this time out in a row, the whole store counts as failed. Otherwise each further object
    /// would cost another timeout.
    /// </summary>
    private const int MaxTimedOutObjects = 3;

    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long a failure remains the <see cref="Warning"/> if no later call shows that it is resolved.
    /// </summary>
    private static readonly TimeSpan s_unresolvedWarningDuration = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly StoreMarker _marker = new(store, tables, owners);
    private readonly StoreAdoption _adoption = new(store, tables);
    private readonly HashSet<string> _timedOutKeys = [];
    private Task? _probe;
    private volatile string? _probeError;
    private volatile Failure? _lastFailure;

    public string Name => store.Name;

    /// <summary>
    /// Whether a probe may write the marker of a store that has none. True on a node, false in the CLI.
    /// </summary>
    public bool MayWriteMarker { get; set; }

    /// <summary>
    /// How long a failure remains the <see cref="Warning"/> even if later calls succeed, so that diagnostics see and
    /// log it.
    /// </summary>
    public TimeSpan MinWarningDuration { get; set; }

    /// <summary>False if the last probe of the marker failed.</summary>
    public bool IsUsable => _probeError is null;

    /// <summary>The description of a current or recent failure, or null if the store works.</summary>
    public string? Warning
    {
        get
        {
            if (_probeError is { } probeError)
                return probeError;
            if (_lastFailure is not { } last)
                return null;
            var age = Stopwatch.GetElapsedTime(last.At);
            return age < (last.IsResolved ? MinWarningDuration : s_unresolvedWarningDuration) ? last.Text : null;
        }
    }

    /// <summary>
    /// Checks that the store has its marker. Concurrent callers share one check, so that a hanging network share blocks
    /// only one thread.
    /// </summary>
    public async Task ProbeAsync()
    {
        Task probe;
        lock (_lock)
        {
            if (_probe is not { IsCompleted: false })
                _probe = Task.Run(() => _marker.EnsurePresentAsync(MayWriteMarker));
            probe = _probe;
        }

        try
        {
            await probe.WaitAsync(s_replyTimeout).ConfigureAwait(false);
            _probeError = null;
            if (_lastFailure is { IsTimeout: true } timedOut)
                timedOut.IsResolved = true;
        }
        catch (Exception cause) when (cause is not CallFailedException)
        {
            var text = _probeError = Describe("cannot be used", cause);
            throw CallFailedException.OfFileStore(Name, text, hasAdvice: cause is FilesNotFoundException);
        }
    }

    public Task<string?> RecordedMarkerAsync() => _marker.RecordedAsync();

    /// <summary>Returns whether the store has its marker. Throws if the store is unavailable.</summary>
    public async Task<bool> HasMarkerAsync()
    {
        var recorded = await _marker.RecordedAsync().ConfigureAwait(false);
        var isThere = false;
        await GuardAsync(
                "marker",
                async () => isThere = await _marker.ExistsAsync(recorded).ConfigureAwait(false),
                default
            )
            .ConfigureAwait(false);
        return isThere;
    }

    /// <summary>
    /// Writes a new marker to the store, which proves that the store accepts writes. Returns the function that records
    /// the marker in the database; call it once the database exists.
    /// </summary>
    public async Task<Func<Task>> BeginMarkingAsync()
    {
        var key = "";
        await GuardAsync("marker", async () => key = await _marker.WriteAsync().ConfigureAwait(false), default)
            .ConfigureAwait(false);
        return async () =>
        {
            await tables
                .WriteAsync($"DELETE FROM {tables.Markers} WHERE store = @row", ("row", StoreMarker.ForgottenRow(Name)))
                .ConfigureAwait(false);
            await _marker.RecordAsync(key).ConfigureAwait(false);
        };
    }

    /// <summary>
    /// Replaces a marker that records earlier use of the store (see <see cref="StoreMarker.IndicatesEarlierUse"/>) with
    /// a plain one. Call it once the store has only this database's objects. The marker's id is kept, so the token of
    /// <see cref="StoreAdoption"/> stays valid.
    /// </summary>
    public async Task EndEarlierUseAsync()
    {
        if (await _marker.RecordedAsync().ConfigureAwait(false) is not { } key || !StoreMarker.IndicatesEarlierUse(key))
            return;
        await GuardAsync(
                "marker",
                async () => key = await _marker.WriteAsync(id: StoreMarker.IdOf(key)).ConfigureAwait(false),
                default
            )
            .ConfigureAwait(false);
        await _marker.RecordAsync(key).ConfigureAwait(false);
    }

    /// <summary>
    /// Records that this database has adopted the store, which retires every other database with the same marker.
    /// Returns why another database may still be using the store, or null.
    /// </summary>
    public async Task<string?> RecordAdoptionAsync()
    {
        if (await _marker.RecordedAsync().ConfigureAwait(false) is not { } marker)
            return $"This database has never used the store '{Name}', so no other database is retired there.";
        await ProbeAsync().ConfigureAwait(false);
        await GuardAsync("heir", _adoption.AdoptAsync, default).ConfigureAwait(false);
        return StoreMarker.IndicatesEarlierUse(marker)
            ? $"The store '{Name}' had objects before this database began to use it. "
                + "The database that wrote them is not retired there."
            : null;
    }

    public async Task<FileStoreStatus> ReadStatusAsync()
    {
        var marker = await _marker.RecordedAsync().ConfigureAwait(false);
        var isCopy = await owners.HasForeignAsync().ConfigureAwait(false);
        return new(Name)
        {
            WasUsed = StoreMarker.IndicatesEarlierUse(marker),
            Adoption = await ReadAdoptionAsync().ConfigureAwait(false),
            IsCopy = isCopy,
            IsBorrowed = isCopy && await owners.HasForeignInAsync(Name).ConfigureAwait(false),
        };
    }

    /// <summary>
    /// Probes the store and checks its adoption. Returns why this database must not change the store, or null if it
    /// may.
    /// </summary>
    public async Task<string?> FindReadOnlyReasonAsync()
    {
        await ProbeAsync().ConfigureAwait(false);
        return new FileStoreStatus(Name) { Adoption = await ReadAdoptionAsync().ConfigureAwait(false) }.ReadOnlyReason;
    }

    /// <exception cref="CallFailedException">The store failed, or this database is retired.</exception>
    public async Task EnsureWritableAsync()
    {
        if (await FindReadOnlyReasonAsync().ConfigureAwait(false) is { } reason)
            throw CallFailedException.OfFileStore(Name, reason, hasAdvice: true);
    }

    public async Task WriteAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        await EnsureWritableAsync().ConfigureAwait(false);
        await GuardAsync(key, () => store.WriteAsync(key, content, length, cancel), cancel).ConfigureAwait(false);
        if (_lastFailure is { } last)
            last.IsResolved = true;
    }

    /// <exception cref="CallFailedException">
    /// The store failed or, if <see cref="CallFailedException.AffectsOneObjectOnly"/> is set, only this object did.
    /// </exception>
    public async Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel)
    {
        if (_probeError is not null)
            await ProbeAsync().ConfigureAwait(false);
        Stream? content = null;
        await GuardAsync(
                key,
                async () =>
                    content = await store
                        .OpenAsync(ValidateKey(key), offset, length, cancel)
                        .WaitAsync(s_replyTimeout, cancel)
                        .ConfigureAwait(false),
                cancel,
                objectAction: "read"
            )
            .ConfigureAwait(false);
        if (content is null)
            await ProbeAsync().ConfigureAwait(false);
        return content;
    }

    /// <summary>
    /// Records the failure of a stream that <see cref="OpenAsync"/> returned as the <see cref="Warning"/>.
    /// </summary>
    public void RecordReadFailure(string key, Exception cause) =>
        _lastFailure = new Failure(
            Describe($"cannot read the object {key}", cause),
            Stopwatch.GetTimestamp(),
            IsTimeout: false,
            Operation: default
        );

    /// <inheritdoc cref="OpenAsync" path="/exception" />
    public async Task DeleteAsync(string key, CancellationToken cancel)
    {
        await EnsureWritableAsync().ConfigureAwait(false);
        await GuardAsync(
                key,
                () => store.DeleteAsync(ValidateKey(key), cancel).WaitAsync(4 * s_replyTimeout, cancel),
                cancel,
                "delete"
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Lists the keys of the store's file objects, or nothing if the store cannot list its keys. It does not check the
    /// marker, so it needs no database.
    /// </summary>
    public async IAsyncEnumerable<string> KeysAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        if (store is not IListedFileStore listed)
            yield break;
        await using var keys = listed.KeysAsync(cancel).GetAsyncEnumerator(cancel);
        while (true)
        {
            var hasMore = false;
            await GuardAsync("list", async () => hasMore = await keys.MoveNextAsync().ConfigureAwait(false), cancel)
                .ConfigureAwait(false);
            if (!hasMore)
                yield break;
            if (IsFileKey(keys.Current))
                yield return keys.Current;
        }
    }

    /// <summary>
    /// Returns whether a key has the form of a file's object key, unlike a marker or an unrelated name.
    /// </summary>
    public static bool IsFileKey(string key) => key.Length == 32 && key.All(char.IsAsciiHexDigitLower);

    /// <summary>
    /// Returns the key if it is valid, and throws otherwise. Keys come from the database, and write access to the
    /// database must not give access to other paths.
    /// </summary>
    public static string ValidateKey(string key) =>
        key.Length is > 2 and <= 32 && key.All(c => char.IsAsciiLetterOrDigit(c) || c == '-')
            ? key
            : throw new InvalidDataException("The database refers to an object by an invalid key.");

    private async Task<AdoptionStatus> ReadAdoptionAsync()
    {
        var adoption = AdoptionStatus.Undisputed;
        await GuardAsync(
                "heir",
                async () => adoption = await _adoption.ReadAsync().WaitAsync(s_replyTimeout).ConfigureAwait(false),
                default
            )
            .ConfigureAwait(false);
        if (adoption == AdoptionStatus.Unconfirmed)
            await ProbeAsync().ConfigureAwait(false); // The token is also missing if the store is an empty mount point.
        return adoption;
    }

    /// <summary>
    /// Runs a call to the store, records its failure, and rethrows that as a <see cref="CallFailedException"/>.
    /// </summary>
    /// <param name="key">
    /// The object's key, or a word that names the subject of the call: "marker", "list", or "heir" for the token of
    /// <see cref="StoreAdoption"/>.
    /// </param>
    /// <param name="call">The call to the store.</param>
    /// <param name="cancel">The token that the call uses.</param>
    /// <param name="objectAction">
    /// The verb for the error message if the call can fail for a single object; null if any failure is a failure of the
    /// whole store.
    /// </param>
    private async Task GuardAsync(string key, Func<Task> call, CancellationToken cancel, string? objectAction = null)
    {
        try
        {
            FaultPoints.Pass("store", key);
            await call().ConfigureAwait(false);
            FaultPoints.Pass("after store", key);
            if (objectAction is null)
                return;
            lock (_lock)
                _timedOutKeys.Clear();
            if (_lastFailure is { } last && last.Operation == (objectAction, key))
                last.IsResolved = true;
        }
        catch (Exception cause) when (cause is not (UploadException or DownloadException or CallFailedException))
        {
            cancel.ThrowIfCancellationRequested();

            // The failure may concern only this object, or the whole store. Probe the marker to find out: if that
            // cannot be read either, the probe throws the error for the whole store.
            var isOfOneObject = objectAction is not null && (!IsTimeout(cause) || TryCountTimeout(key));
            if (isOfOneObject)
                await ProbeAsync().ConfigureAwait(false);
            var text = Describe(isOfOneObject ? $"cannot {objectAction} the object {key}" : "cannot be used", cause);
            _lastFailure = new Failure(
                text,
                Stopwatch.GetTimestamp(),
                IsTimeout(cause) && !isOfOneObject,
                (objectAction, key)
            );
            throw CallFailedException.OfFileStore(Name, text, isOfOneObject);
        }
    }

    /// <summary>
    /// Records that an object timed out. Returns false once too many different objects have timed out.
    /// </summary>
    private bool TryCountTimeout(string key)
    {
        lock (_lock)
            return _timedOutKeys.Contains(key) || (_timedOutKeys.Count < MaxTimedOutObjects && _timedOutKeys.Add(key));
    }

    private static bool IsTimeout(Exception cause) => cause is TimeoutException or OperationCanceledException;

    private static bool IsTlsError(Exception? cause) =>
        cause is AuthenticationException || (cause is not null && IsTlsError(cause.InnerException));

    private string Describe(string problem, Exception cause)
    {
        var reason = IsTimeout(cause)
            ? "It does not respond"
            : StoreErrors.DescribeWithCauses(cause).Replace(", see inner exception", "").TrimEnd('.');
        var advice = IsTlsError(cause)
            ? " Check that its port speaks HTTPS, and that this machine trusts its certificate."
            : "";
        if ((store as IListedFileStore)?.GetErrorCode(cause) is { } code)
            reason += $" ({code})";
        return $"The file store '{Name}' {problem}: {reason}.{advice}";
    }

    /// <summary>A failure of the store.</summary>
    /// <param name="Text">The warning.</param>
    /// <param name="At">The <see cref="Stopwatch"/> timestamp of the failure.</param>
    /// <param name="IsTimeout">Whether the whole store timed out. A successful probe resolves such a failure.</param>
    /// <param name="Operation">The failed operation. A successful retry of it resolves the failure.</param>
    private sealed record Failure(string Text, long At, bool IsTimeout, (string? Call, string Key) Operation)
    {
        public bool IsResolved { get; set; }
    }
}

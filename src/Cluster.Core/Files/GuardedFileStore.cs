using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Security.Authentication;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Changes a store only while it has its <see cref="StoreMarker"/> and no other <see cref="StoreHeir"/>, and turns its failures into
/// <see cref="HostException"/>. Thread-safe.
/// </summary>
internal sealed class GuardedFileStore(IFileStore store, FileTables tables, FileOwners owners) : IFileStore
{
    /// <summary>More objects in a row that do not answer are a failure of the store, or each further one would cost as long.</summary>
    private const int SilentObjectsMax = 3;

    private static readonly TimeSpan s_answersWithin = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_reportedFor = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly StoreMarker _marker = new(store, tables, owners);
    private readonly StoreHeir _heir = new(store, tables);
    private readonly HashSet<string> _silent = [];
    private Task? _probe;
    private volatile string? _probeFault;
    private volatile Fault? _fault;

    public string Name => store.Name;

    /// <summary>True on a node.</summary>
    public bool MayMark { get; set; }

    /// <summary>So long a failure stays the <see cref="Warning"/> although other calls succeed, so that it is seen and logged.</summary>
    public TimeSpan ReportedAtLeast { get; set; }

    /// <summary>False if the last check of its marker has failed.</summary>
    public bool IsUsable => _probeFault is null;

    /// <summary>Why it fails now, or has failed lately; null if it works.</summary>
    public string? Warning =>
        _probeFault
        ?? (
            _fault is { } last && Stopwatch.GetElapsedTime(last.At) < (last.IsOver ? ReportedAtLeast : s_reportedFor)
                ? last.Text
                : null
        );

    /// <summary>Checks the marker. Callers share one check, so that a share that hangs blocks only one thread.</summary>
    public async Task ProbeAsync()
    {
        Task probe;
        lock (_lock)
            probe = _probe is { IsCompleted: false } ? _probe : _probe = Task.Run(() => _marker.ExpectAsync(MayMark));
        try
        {
            await probe.WaitAsync(s_answersWithin).ConfigureAwait(false);
            _probeFault = null;
            if (_fault is { IsSilence: true } silence)
                silence.IsOver = true;
        }
        catch (Exception cause) when (cause is not HostException)
        {
            throw HostException.OfFileStore(Name, _probeFault = Describe("cannot be used", cause));
        }
    }

    public Task<string?> RecordedMarkerAsync() => _marker.RecordedAsync();

    /// <summary>False if the store answers, and lacks the marker.</summary>
    public async Task<bool> HasMarkerAsync()
    {
        var recorded = await _marker.RecordedAsync().ConfigureAwait(false);
        var isThere = false;
        await GuardAsync(
                "marker",
                async () => isThere = await _marker.IsThereAsync(recorded).ConfigureAwait(false),
                default
            )
            .ConfigureAwait(false);
        return isThere;
    }

    /// <summary>
    /// Checks now that the store takes writes. Returns what declares it the right one, once the database exists.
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

    /// <summary>For a store that was in use, and now has only this database's objects. The id stays, and with it the heir.</summary>
    public async Task EndEarlierUseAsync()
    {
        if (await _marker.RecordedAsync().ConfigureAwait(false) is not { } key || !StoreMarker.IsOfUsedStore(key))
            return;
        await GuardAsync(
                "marker",
                async () => key = await _marker.WriteAsync(id: StoreMarker.IdOf(key)).ConfigureAwait(false),
                default
            )
            .ConfigureAwait(false);
        await _marker.RecordAsync(key).ConfigureAwait(false);
    }

    /// <summary>Retires every other database that has its marker. Returns why one that uses it may be left, or null.</summary>
    public async Task<string?> InheritAsync()
    {
        if (await _marker.RecordedAsync().ConfigureAwait(false) is not { } marker)
            return $"This database has never used the store '{Name}', so no other is retired there.";
        await ProbeAsync().ConfigureAwait(false);
        await GuardAsync("heir", _heir.BecomeAsync, default).ConfigureAwait(false);
        return StoreMarker.IsOfUsedStore(marker)
            ? $"The store '{Name}' had objects before this database began to use it. Their database is not retired there."
            : null;
    }

    public async Task<StoreStanding> StandingAsync()
    {
        var marker = await _marker.RecordedAsync().ConfigureAwait(false);
        var isCopy = await owners.HasForeignAsync().ConfigureAwait(false);
        return new(Name)
        {
            WasUsed = StoreMarker.IsOfUsedStore(marker),
            Heirship = await HeirshipAsync().ConfigureAwait(false),
            IsCopy = isCopy,
            IsBorrowed = isCopy && await owners.HasForeignInAsync(Name).ConfigureAwait(false),
        };
    }

    /// <summary>Checks the marker, and then the heir.</summary>
    /// <returns><see cref="StoreStanding.WhyNoChange"/>.</returns>
    public async Task<string?> WhyNoChangeAsync()
    {
        await ProbeAsync().ConfigureAwait(false);
        return new StoreStanding(Name) { Heirship = await HeirshipAsync().ConfigureAwait(false) }.WhyNoChange;
    }

    /// <exception cref="HostException">The store has failed, or the database is retired.</exception>
    public async Task ExpectChangeableAsync()
    {
        if (await WhyNoChangeAsync().ConfigureAwait(false) is { } why)
            throw HostException.OfFileStore(Name, why);
    }

    public async Task WriteAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        await ExpectChangeableAsync().ConfigureAwait(false);
        await GuardAsync(key, () => store.WriteAsync(key, content, length, cancel), cancel).ConfigureAwait(false);
        if (_fault is { } last)
            last.IsOver = true;
    }

    /// <exception cref="HostException">
    /// The store has failed, or with <see cref="HostException.IsOfOneObject"/> only this object.
    /// </exception>
    public async Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel)
    {
        if (_probeFault is not null)
            await ProbeAsync().ConfigureAwait(false);
        Stream? content = null;
        await GuardAsync(
                key,
                async () =>
                    content = await store
                        .OpenAsync(Checked(key), offset, length, cancel)
                        .WaitAsync(s_answersWithin, cancel)
                        .ConfigureAwait(false),
                cancel,
                onOneObject: "read"
            )
            .ConfigureAwait(false);
        if (content is null)
            await ProbeAsync().ConfigureAwait(false);
        return content;
    }

    /// <summary>Makes the failure of a stream of <see cref="OpenAsync"/> the <see cref="Warning"/>.</summary>
    public void BrokeOff(string key, Exception cause) =>
        _fault = new Fault(
            Describe($"cannot read the object {key}", cause),
            Stopwatch.GetTimestamp(),
            IsSilence: false,
            Of: default
        );

    /// <inheritdoc cref="OpenAsync" path="/exception" />
    public async Task DeleteAsync(string key, CancellationToken cancel)
    {
        await ExpectChangeableAsync().ConfigureAwait(false);
        await GuardAsync(
                key,
                () => store.DeleteAsync(Checked(key), cancel).WaitAsync(4 * s_answersWithin, cancel),
                cancel,
                "delete"
            )
            .ConfigureAwait(false);
    }

    /// <summary>The keys of the files' objects that it has; none if it cannot list them. It needs no marker, and so no database.</summary>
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
            if (IsOfFile(keys.Current))
                yield return keys.Current;
        }
    }

    public static bool IsOfFile(string key) => key.Length == 32 && key.All(char.IsAsciiHexDigitLower);

    /// <summary>Keys come from the database, and whoever can write there must not reach other paths by them.</summary>
    public static string Checked(string key) =>
        key.Length is > 2 and <= 32 && key.All(c => char.IsAsciiLetterOrDigit(c) || c == '-')
            ? key
            : throw new InvalidDataException("The database names an object by no valid key.");

    private async Task<Heirship> HeirshipAsync()
    {
        var heirship = Heirship.Undisputed;
        await GuardAsync(
                "heir",
                async () => heirship = await _heir.ReadAsync().WaitAsync(s_answersWithin).ConfigureAwait(false),
                default
            )
            .ConfigureAwait(false);
        if (heirship == Heirship.Unconfirmed)
            await ProbeAsync().ConfigureAwait(false); // An empty mount point has no token either.
        return heirship;
    }

    /// <param name="key">What the call is about.</param>
    /// <param name="call">Of the store.</param>
    /// <param name="cancel">That of the call.</param>
    /// <param name="onOneObject">What the call does, if it can fail for one object alone.</param>
    private async Task GuardAsync(string key, Func<Task> call, CancellationToken cancel, string? onOneObject = null)
    {
        try
        {
            FaultPoints.Pass("store", key);
            await call().ConfigureAwait(false);
            FaultPoints.Pass("after store", key);
            if (onOneObject is null)
                return;
            lock (_lock)
                _silent.Clear();
            if (_fault is { } last && last.Of == (onOneObject, key))
                last.IsOver = true;
        }
        catch (Exception cause) when (cause is not (UploadException or DownloadException or HostException))
        {
            cancel.ThrowIfCancellationRequested();

            // While the marker can be read, the store works.
            var isOfOneObject = onOneObject is not null && (!IsSilence(cause) || IsAmongFirstSilent(key));
            if (isOfOneObject)
                await ProbeAsync().ConfigureAwait(false);
            var text = Describe(isOfOneObject ? $"cannot {onOneObject} the object {key}" : "cannot be used", cause);
            _fault = new Fault(text, Stopwatch.GetTimestamp(), IsSilence(cause) && !isOfOneObject, (onOneObject, key));
            throw HostException.OfFileStore(Name, text, isOfOneObject);
        }
    }

    private bool IsAmongFirstSilent(string key)
    {
        lock (_lock)
            return _silent.Contains(key) || (_silent.Count < SilentObjectsMax && _silent.Add(key));
    }

    private static bool IsSilence(Exception cause) => cause is TimeoutException or OperationCanceledException;

    private static bool IsOfTls(Exception? cause) =>
        cause is AuthenticationException || (cause is not null && IsOfTls(cause.InnerException));

    private string Describe(string what, Exception cause)
    {
        var reason = IsSilence(cause)
            ? "It does not answer"
            : StoreErrors.WithCauses(cause).Replace(", see inner exception", "").TrimEnd('.');
        var advice = IsOfTls(cause)
            ? " Check that its port speaks HTTPS, and that this machine trusts its certificate."
            : "";
        if ((store as IListedFileStore)?.CodeOf(cause) is { } code)
            reason += $" ({code})";
        return $"The file store '{Name}' {what}: {reason}.{advice}";
    }

    private sealed record Fault(string Text, long At, bool IsSilence, (string? Call, string Key) Of)
    {
        public bool IsOver { get; set; }
    }
}

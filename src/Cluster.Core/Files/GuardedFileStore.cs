using System.Diagnostics;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Changes a store only while it has its <see cref="StoreMarker"/>, and turns its failures into <see cref="HostException"/>.
/// Thread-safe.
/// </summary>
internal sealed class GuardedFileStore(IFileStore store, FileTables tables) : IFileStore
{
    private static readonly TimeSpan s_answersWithin = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_reportedFor = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly StoreMarker _marker = new(store, tables);
    private Task? _probe;
    private volatile string? _probeFault;
    private volatile Fault? _fault;

    public string Name => store.Name;

    /// <summary>True on a node.</summary>
    public bool MayMark { get; set; }

    /// <summary>Why it fails now, or has failed lately; null if it works.</summary>
    public string? Warning => _probeFault ?? (_fault is { } last && Stopwatch.GetElapsedTime(last.At) < s_reportedFor ? last.Text : null);

    /// <summary>Checks the marker. Callers share one check, so that a share that hangs blocks only one thread.</summary>
    public async Task ProbeAsync()
    {
        Task probe;
        lock (_lock) probe = _probe is { IsCompleted: false } ? _probe : _probe = Task.Run(() => _marker.ExpectAsync(MayMark));
        try
        {
            await probe.WaitAsync(s_answersWithin).ConfigureAwait(false);
            _probeFault = null;
        }
        catch (Exception cause) when (cause is not HostException)
        {
            throw new HostException(HostFailure.StoreUnavailable, _probeFault = Describe(cause));
        }
    }

    /// <summary>
    /// For a restore: checks now that the store takes writes. Returns what declares it the right one, once the database exists.
    /// </summary>
    public async Task<Func<Task>> BeginMarkingAsync()
    {
        var key = "";
        await GuardAsync(async () => key = await _marker.WriteAsync().ConfigureAwait(false), default).ConfigureAwait(false);
        return () => _marker.RecordAsync(key);
    }

    public async Task WriteAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        await ProbeAsync().ConfigureAwait(false);
        await GuardAsync(() => store.WriteAsync(key, content, length, cancel), cancel).ConfigureAwait(false);
        _fault = null;
    }

    public async Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel)
    {
        if (_probeFault is not null) await ProbeAsync().ConfigureAwait(false);
        Stream? content = null;
        await GuardAsync(
            async () => content = await store.OpenAsync(Checked(key), offset, length, cancel).WaitAsync(s_answersWithin, cancel)
                .ConfigureAwait(false),
            cancel).ConfigureAwait(false);
        if (content is null) await ProbeAsync().ConfigureAwait(false);
        return content;
    }

    public async Task DeleteAsync(string key, CancellationToken cancel)
    {
        await ProbeAsync().ConfigureAwait(false);
        await GuardAsync(() => store.DeleteAsync(Checked(key), cancel).WaitAsync(4 * s_answersWithin, cancel), cancel)
            .ConfigureAwait(false);
    }

    /// <summary>Keys come from the database, and whoever can write there must not reach other paths by them.</summary>
    public static string Checked(string key) => key.Length is > 2 and <= 32 && key.All(c => char.IsAsciiLetterOrDigit(c) || c == '-')
        ? key
        : throw new InvalidDataException("The database names an object by no valid key.");

    private async Task GuardAsync(Func<Task> call, CancellationToken cancel)
    {
        try
        {
            await call().ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is not (UploadException or DownloadException))
        {
            cancel.ThrowIfCancellationRequested();
            var fault = _fault = new Fault(Describe(cause), Stopwatch.GetTimestamp());
            throw new HostException(HostFailure.StoreUnavailable, fault.Text);
        }
    }

    private string Describe(Exception cause) =>
        $"The file store '{Name}' cannot be used: "
        + (cause is TimeoutException or OperationCanceledException ? "It does not answer." : cause.Message);

    private sealed record Fault(string Text, long At);
}

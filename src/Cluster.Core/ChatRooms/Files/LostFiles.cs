using System.Collections.Concurrent;

namespace ActorCluster.Files;

/// <summary>
/// Remembers the files that this node has found lost or damaged, until they are repaired, given up or deleted.
/// Thread-safe.
/// </summary>
internal sealed class LostFiles
{
    /// <summary>Beyond this number, the oldest entry is dropped. Another download of that file adds it again.</summary>
    private const int MaxEntries = 100;

    /// <summary>The maximum average rate at which damaged files are read to verify them again.</summary>
    private const double VerifiedBytesPerSecond = 10 << 20;

    /// <summary>
    /// Limits a burst of verifications. Each verification moves <see cref="_budgetUsedUntil"/> forward by the time that
    /// its bytes take at <see cref="VerifiedBytesPerSecond"/>. None is started while that time is more than this far in
    /// the future.
    /// </summary>
    private static readonly TimeSpan s_maxBurst = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, Entry> _files = new();
    private long _addedCount;
    private long _verificationCount;

    /// <summary>The time until which the bytes that were already verified use up the allowed rate.</summary>
    private DateTimeOffset _budgetUsedUntil;

    /// <summary>A warning with advice for the oldest entry, or null if there are no entries.</summary>
    public string? Warning
    {
        get
        {
            var (file, oldest) = _files.ToArray().OrderBy(found => found.Value.Number).FirstOrDefault();
            if (oldest is null)
                return null;
            var subject =
                oldest.Store == DatabaseFileStore.StoreName ? "The cluster" : $"The file store '{oldest.Store}'";
            var advice = FileStores.IsApplicationStore(oldest.Store)
                ? $"To repair it, copy files/{file} from a backup to the key {oldest.Key}. Or delete its message."
                : $"actorcluster check --contents lists such files. {FileInventory.PutBackAdvice}";
            return $"{subject} has lost the content of a file, or damaged it. {advice}";
        }
    }

    public void Add(StoredFile file, string key)
    {
        if (file.IsGivenUp)
            return;
        _files.TryAdd(file.Id, new Entry(file.Store, key, Interlocked.Increment(ref _addedCount)));
        if (_files.ToArray() is { Length: > MaxEntries } all)
            _files.TryRemove(all.MinBy(entry => entry.Value.Number));
    }

    /// <summary>
    /// Removes the files that are intact again, given up or deleted. Damaged files are verified in turn, at a limited
    /// rate. Only one caller at a time may call this method.
    /// </summary>
    public async Task CheckAsync(FileContents contents, TimeProvider clock, CancellationToken stop)
    {
        var now = clock.GetUtcNow();
        if (_budgetUsedUntil < now)
            _budgetUsedUntil = now;
        foreach (var (id, entry) in _files.ToArray().OrderBy(entry => entry.Value.LastVerification))
        {
            if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is { IsGivenUp: false } file)
            {
                if (
                    _budgetUsedUntil - now > s_maxBurst
                    || await contents.CheckAsync(file, stop).ConfigureAwait(false) is not null
                )
                    continue;
                _budgetUsedUntil += TimeSpan.FromSeconds(file.Bytes / VerifiedBytesPerSecond);
                entry.LastVerification = ++_verificationCount;
                if (await contents.VerifyAsync(file, stop).ConfigureAwait(false) is not null)
                    continue;
            }

            _files.TryRemove(id, out _);
        }
    }

    /// <summary>A lost or damaged file.</summary>
    /// <param name="Store">The name of the file's store.</param>
    /// <param name="Key">The key of the file's content in that store.</param>
    /// <param name="Number">A counter that orders the entries by when they were added.</param>
    private sealed record Entry(string Store, string Key, long Number)
    {
        /// <summary>A counter that orders the entries by when they were last verified; 0 for never.</summary>
        public long LastVerification { get; set; }
    }
}

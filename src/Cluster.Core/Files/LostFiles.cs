using System.Collections.Concurrent;

namespace ActorCluster.Files;

/// <summary>The files that this node has found lost or damaged, until they are repaired, given up or deleted. Thread-safe.</summary>
internal sealed class LostFiles
{
    /// <summary>The one that was found first makes room. A further download adds it again.</summary>
    private const int CountMax = 100;

    /// <summary>On average, damaged files are read again at no more than this rate.</summary>
    private const double ComparedBytesPerSecond = 10 << 20;

    private readonly ConcurrentDictionary<string, Entry> _files = new();
    private long _added;
    private long _turns;
    private DateTimeOffset _restsUntil;

    public string? Warning =>
        _files.ToArray().OrderBy(found => found.Value.Number).FirstOrDefault() is { Value: { } first, Key: var file }
            ? (first.Store == DatabaseFileStore.Called ? "The cluster" : $"The file store '{first.Store}'")
                + " has lost the content of a file, or damaged it. "
                + (
                    FileStores.IsOfApplication(first.Store)
                        ? $"To repair it, copy files/{file} of a backup to the key {first.Key}. Or delete its message."
                        : $"actorcluster check --contents lists such files. {FileInventory.PutBackAdvice}"
                )
            : null;

    public void Add(StoredFile file, string key)
    {
        if (file.IsGivenUp)
            return;
        _files.TryAdd(file.Id, new Entry(file.Store, key, Interlocked.Increment(ref _added)));
        if (_files.ToArray() is { Length: > CountMax } all)
            _files.TryRemove(all.MinBy(entry => entry.Value.Number));
    }

    /// <summary>Forgets those that are back, given up or deleted. The damaged ones are compared in turns. One caller at a time.</summary>
    public async Task CheckAsync(FileContents contents, TimeProvider clock, CancellationToken stop)
    {
        var now = clock.GetUtcNow();
        if (_restsUntil < now)
            _restsUntil = now;
        foreach (var (id, entry) in _files.ToArray().OrderBy(entry => entry.Value.LastTurn))
        {
            if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is { IsGivenUp: false } file)
            {
                if (
                    _restsUntil - now > TimeSpan.FromSeconds(30)
                    || await contents.CheckAsync(file, stop).ConfigureAwait(false) is not null
                )
                    continue;
                _restsUntil += TimeSpan.FromSeconds(file.Bytes / ComparedBytesPerSecond);
                entry.LastTurn = ++_turns;
                if (await contents.CompareAsync(file, stop).ConfigureAwait(false) is not null)
                    continue;
            }

            _files.TryRemove(id, out _);
        }
    }

    private sealed record Entry(string Store, string Key, long Number)
    {
        public long LastTurn { get; set; }
    }
}

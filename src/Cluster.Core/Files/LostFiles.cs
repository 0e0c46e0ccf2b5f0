using System.Collections.Concurrent;

namespace ActorCluster.Files;

/// <summary>The files that this node has found lost or damaged, until they are repaired or deleted. Thread-safe.</summary>
internal sealed class LostFiles
{
    /// <summary>One is enough for the warning, and a further download adds a file again.</summary>
    private const int CountMax = 100;

    /// <summary>On average, a damaged file is read again at no more than this rate.</summary>
    private const long ComparedBytesPerSecond = 10 << 20;

    private readonly ConcurrentDictionary<string, string> _stores = new();
    private volatile Comparison? _last;

    public string? Warning => _stores.Values.Min(StringComparer.Ordinal) is { } store
        ? $"The file store '{store}' has lost the content of a file, or damaged it. actorcluster check --contents lists such files. "
            + FileInventory.PutBackAdvice
        : null;

    public bool Has(string file) => _stores.ContainsKey(file);

    public void Add(StoredFile file)
    {
        if (_stores.Count < CountMax) _stores[file.Id] = file.Store;
    }

    /// <summary>Forgets those that are back or deleted, up to the first that is not.</summary>
    public async Task CheckAsync(FileContents contents, TimeProvider clock, CancellationToken stop)
    {
        foreach (var id in _stores.Keys.Order(StringComparer.Ordinal))
        {
            if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is { } file)
            {
                if (await contents.CheckAsync(file, stop).ConfigureAwait(false) is not null) return;
                var pause = TimeSpan.FromSeconds(file.Bytes / ComparedBytesPerSecond);
                if (_last?.File == id && clock.GetElapsedTime(_last.At) < pause) return;
                _last = new Comparison(id, clock.GetTimestamp());
                if (await contents.CompareAsync(file, stop).ConfigureAwait(false) is not null) return;
            }

            _stores.TryRemove(id, out _);
        }
    }

    private sealed record Comparison(string File, long At);
}

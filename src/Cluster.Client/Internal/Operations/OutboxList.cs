using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorCluster.Client;

/// <summary>The entries of an outbox. A change is visible only once it is stored. Thread-safe.</summary>
internal sealed class OutboxList(IOutboxStore store, string user, OutboxEntry[] entries)
{
    private volatile OutboxEntry[] _entries = entries;
    private Task _lastChange = Task.CompletedTask;

    public string User => user;

    public IReadOnlyList<OutboxEntry> Entries => _entries;

    public static async Task<OutboxList> LoadAsync(IOutboxStore store, string user, CancellationToken cancel)
    {
        var content = await store.ReadAsync(user, cancel).ConfigureAwait(false);
        return new(
            store,
            user,
            content is [] ? [] : JsonSerializer.Deserialize(content, OutboxJson.Default.OutboxEntryArray) ?? []
        );
    }

    /// <summary>Stores changes in the order of these calls.</summary>
    public async Task ChangeAsync(Func<OutboxEntry[], IEnumerable<OutboxEntry>> change)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Interlocked.Exchange(ref _lastChange, done.Task).ConfigureAwait(false);
        try
        {
            OutboxEntry[] changed = [.. change(_entries)];
            await store
                .WriteAsync(user, JsonSerializer.SerializeToUtf8Bytes(changed, OutboxJson.Default.OutboxEntryArray))
                .ConfigureAwait(false);
            _entries = changed;
        }
        finally
        {
            done.SetResult();
        }
    }
}

// Data that is too deep must reach the server's rejection, which names the limit.
[JsonSourceGenerationOptions(MaxDepth = 1_000)]
[JsonSerializable(typeof(OutboxEntry[]))]
internal sealed partial class OutboxJson : JsonSerializerContext;

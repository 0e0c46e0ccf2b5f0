using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>Remembers who has blocked each user who gets presence or receipts from this node. Thread-safe.</summary>
internal sealed class BlockerCache(IRoomStore store, Action<Exception, string> report)
{
    private const int CachedMax = 50_000;

    /// <summary>The notification of a block can be lost, so no entry is used for longer than this.</summary>
    private const int LifetimeMs = 60_000;

    private readonly ConcurrentDictionary<string, (Task<IReadOnlySet<string>?> Read, long At)> _cached = [];
    private readonly LogPace _failures = new();

    /// <summary>Returns the users who have blocked the user; null if the database is unavailable.</summary>
    public Task<IReadOnlySet<string>?> OfAsync(string user)
    {
        var now = Environment.TickCount64;
        if (
            _cached.TryGetValue(user, out var known)
            && now - known.At < LifetimeMs
            && known.Read is { IsCompleted: false } or { IsCompletedSuccessfully: true, Result: not null }
        )
            return known.Read;
        if (_cached.Count >= CachedMax)
            _cached.Clear();

        // The entry is there before the read begins, so that Forget cannot miss a read that precedes a block.
        var read = new Task<Task<IReadOnlySet<string>?>>(() => ReadAsync(user));
        var blockers = read.Unwrap();
        _cached[user] = (blockers, now);
        read.RunSynchronously(TaskScheduler.Default);
        return blockers;
    }

    public void Forget(string user) => _cached.TryRemove(user, out _);

    private async Task<IReadOnlySet<string>?> ReadAsync(string user)
    {
        try
        {
            return (await store.BlockersOfAsync(user).ConfigureAwait(false))?.ToHashSet();
        }
        catch (CallFailedException cause)
        {
            if (_failures.IsDue())
                report(cause, user);
            return null;
        }
    }
}

using System.Runtime.CompilerServices;
using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Queries, reads and subscribes to rooms for in-process callers, and converts failures to
/// <see cref="ChatRoomException"/>.
/// </summary>
internal sealed class RoomCalls(IRoomHost host) : IDisposable
{
    private readonly Lazy<RoomFanouts> _fanouts = new(() => new RoomFanouts(host, static _ => { }));

    /// <inheritdoc cref="IRoomHost.MembershipAsync" path="/summary" />
    /// <exception cref="ChatRoomException">There was no reply.</exception>
    public Task<MembershipStatus> MembershipAsync(string room, string user, bool withState, CancellationToken cancel) =>
        AwaitReplyAsync(host.MembershipAsync(room, user, withState), isQuery: true, cancel);

    /// <summary>Returns a page of a room's history.</summary>
    /// <exception cref="ChatRoomException">The database is unavailable.</exception>
    public async Task<IReadOnlyList<RoomItem>> ReadAsync(string room, long after, int limit, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(after);
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 1_000);
        return await AwaitReplyAsync(host.Store.ReadCurrentAsync(room, after, limit), isQuery: true, cancel)
            .ConfigureAwait(false)
            ?? throw new ChatRoomException(
                "The history cannot be read: the database is unavailable.",
                mayHaveTakenEffect: false,
                isTransient: true
            );
    }

    /// <summary>
    /// Streams a room's events after a sequence number as they are committed. A null cursor starts with the next event.
    /// </summary>
    public async IAsyncEnumerable<RoomItem> SubscribeAsync(
        string room,
        long? after,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        using var reader = new FanoutReader<RoomItem>(_fanouts.Value, room, after);
        await foreach (var item in reader.ReadAsync(cancel).ConfigureAwait(false))
            yield return item;
    }

    /// <inheritdoc cref="MessageWatcher.WatchAsync" />
    public IAsyncEnumerable<RoomEntry> WatchAsync(string room, long seq, CancellationToken cancel) =>
        new MessageWatcher(_fanouts.Value, room, seq).WatchAsync(cancel);

    public void Dispose()
    {
        if (_fanouts.IsValueCreated)
            _fanouts.Value.Dispose();
    }

    /// <summary>Converts a failure to the exception of the public API.</summary>
    internal static ChatRoomException ToPublicException(CallFailedException failure, bool isQuery) =>
        new ChatRoomException(failure.Message, !isQuery && failure.MayHaveTakenEffect, failure.IsRetryable, failure);

    /// <summary>Awaits a reply, and throws a failure as the exception of the public API.</summary>
    internal static async Task<T> AwaitReplyAsync<T>(Task<T> reply, bool isQuery, CancellationToken cancel)
    {
        try
        {
            return await reply.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (CallFailedException failure)
        {
            throw ToPublicException(failure, isQuery);
        }
    }
}

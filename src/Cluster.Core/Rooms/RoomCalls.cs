using System.Runtime.CompilerServices;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>Reads and follows rooms for code in this process.</summary>
internal sealed class RoomCalls(IRoomHost host) : IDisposable
{
    private readonly Lazy<RoomRelays> _relays = new(() => new RoomRelays(host, static _ => { }));

    /// <inheritdoc cref="IRoomHost.MembershipAsync" path="/summary" />
    /// <exception cref="ChatRoomException">There was no answer.</exception>
    public Task<MembershipStatus> MembershipAsync(string room, string user, bool withState, CancellationToken cancel) =>
        Told(host.MembershipAsync(room, user, withState), isQuestion: true, cancel);

    /// <summary>A page of a room's history.</summary>
    /// <exception cref="ChatRoomException">The store does not answer.</exception>
    public async Task<IReadOnlyList<RoomItem>> ReadAsync(string room, long after, int limit, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(after);
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 1_000);
        return await Told(host.Store.ReadAsync(room, after, limit), isQuestion: true, cancel).ConfigureAwait(false)
            ?? throw new ChatRoomException(
                "The history cannot be read: the database is unavailable.",
                mayHaveTakenEffect: false,
                isTransient: true
            );
    }

    /// <summary>What happens in a room behind a sequence, as it happens; null begins now.</summary>
    public async IAsyncEnumerable<RoomItem> FollowAsync(
        string room,
        long? after,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        using var reader = new RelayReader<RoomItem>(_relays.Value, room, after);
        await foreach (var item in reader.ReadAsync(cancel).ConfigureAwait(false))
            yield return item;
    }

    /// <inheritdoc cref="MessageWatcher.WatchAsync" />
    public IAsyncEnumerable<RoomEntry> WatchAsync(string room, long seq, CancellationToken cancel) =>
        new MessageWatcher(_relays.Value, room, seq).WatchAsync(cancel);

    public void Dispose()
    {
        if (_relays.IsValueCreated)
            _relays.Value.Dispose();
    }

    /// <summary>A failure as the public API reports it.</summary>
    internal static ChatRoomException ForPrograms(HostException failure, bool isQuestion) =>
        new ChatRoomException(failure.Message, !isQuestion && failure.MayHaveTakenEffect, failure.IsRetryable, failure);

    /// <summary>Waits for an answer and tells a failure as programs know it.</summary>
    internal static async Task<T> Told<T>(Task<T> answer, bool isQuestion, CancellationToken cancel)
    {
        try
        {
            return await answer.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (HostException e)
        {
            throw ForPrograms(e, isQuestion);
        }
    }
}

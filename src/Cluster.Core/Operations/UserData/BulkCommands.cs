using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.UserData;

/// <summary>Sends the commands of a background task that changes many rooms. Thread-safe.</summary>
internal sealed class BulkCommands(IChatHost host)
{
    private const int MaxParallelRooms = 64;

    /// <summary>The most times that a command is sent to a room that fails transiently.</summary>
    private const int MaxAttempts = 3;
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    private readonly TrustedCalls _calls = new(host);

    /// <summary>Sends a command to a room. Returns false if the room rejects it permanently.</summary>
    public async Task<bool> TrySendAsync(string room, RoomCommand command, CancellationToken stop, int attempt = 1)
    {
        try
        {
            return (await _calls.CommandAsync(room, command, once: null, stop).ConfigureAwait(false)).Refusal
                == RoomRefusal.None;
        }
        catch (ChatRoomException cause) when (cause.IsTransient && attempt < MaxAttempts)
        {
            // The room's shard may still be waiting to be placed on a node. Retry here, because throwing would restart
            // the work on all other rooms too.
            await Task.Delay(s_pause, stop).ConfigureAwait(false);
            return await TrySendAsync(room, command, stop, attempt + 1).ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause is ChatRoomException { IsTransient: false } or InvalidOperationException or ArgumentException)
        {
            return false;
        }
    }

    public static Task InParallelAsync<T>(IEnumerable<T> all, Func<T, Task> action, CancellationToken stop) =>
        Parallel.ForEachAsync(
            all,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelRooms, CancellationToken = stop },
            (item, _) => new ValueTask(action(item))
        );
}

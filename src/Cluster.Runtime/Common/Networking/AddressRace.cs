using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Common;

/// <summary>
/// Connects to whichever of a host's addresses responds first, so that an unresponsive one does not block the others
/// ("Happy Eyeballs", RFC 8305).
/// </summary>
internal static class AddressRace
{
    private static readonly TimeSpan s_headStart = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Interleaves IPv6 and IPv4 addresses, because a network often loses a whole address family. Each family keeps the
    /// resolver's order.
    /// </summary>
    public static IEnumerable<IPAddress> Order(IEnumerable<IPAddress> addresses) =>
        addresses
            .GroupBy(address => address.AddressFamily)
            .SelectMany(family => family.Index())
            .OrderBy(entry => entry.Index)
            .Select(entry => entry.Item);

    /// <summary>
    /// Returns the first connection that succeeds, and closes all others. The next attempt starts when one fails or has
    /// had its head start.
    /// </summary>
    /// <param name="addresses">At least one address.</param>
    /// <param name="connect">Makes one connection attempt.</param>
    /// <param name="cancel">Cancels all attempts.</param>
    /// <exception cref="SocketException">All attempts failed; this is the last failure.</exception>
    public static async Task<T> RunAsync<T>(
        IEnumerable<IPAddress> addresses,
        Func<IPAddress, CancellationToken, Task<T>> connect,
        CancellationToken cancel
    )
        where T : IDisposable
    {
        using var race = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var waiting = new Queue<IPAddress>(Order(addresses));
        var running = new List<Task<T>>();
        try
        {
            while (true)
            {
                cancel.ThrowIfCancellationRequested();
                if (waiting.TryDequeue(out var address))
                    running.Add(connect(address, race.Token));
                var first = Task.WhenAny(running);
                await ((Task)first)
                    .WaitAsync(waiting.Count > 0 ? s_headStart : Timeout.InfiniteTimeSpan, cancel)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (!first.IsCompleted)
                    continue;
                var ended = await first.ConfigureAwait(false);
                running.Remove(ended);
                if (ended.IsCompletedSuccessfully || running.Count + waiting.Count == 0)
                    return await ended.ConfigureAwait(false);
                _ = CloseAsync(ended);
            }
        }
        finally
        {
            await race.CancelAsync().ConfigureAwait(false);
            foreach (var attempt in running)
                _ = CloseAsync(attempt);
        }
    }

    private static async Task CloseAsync<T>(Task<T> attempt)
        where T : IDisposable
    {
        await ((Task)attempt).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (attempt.IsCompletedSuccessfully)
            (await attempt.ConfigureAwait(false)).Dispose();
    }
}

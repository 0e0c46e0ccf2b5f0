using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Common;

/// <summary>Connects to the first of a name's addresses that answers, so that a silent one hides no other (RFC 8305).</summary>
internal static class AddressRace
{
    private static readonly TimeSpan s_headStart = TimeSpan.FromMilliseconds(250);

    /// <summary>IPv6 and IPv4 take turns, since a network often loses a whole family. Each keeps the resolver's order.</summary>
    public static IEnumerable<IPAddress> Order(IEnumerable<IPAddress> addresses) =>
        addresses
            .GroupBy(address => address.AddressFamily)
            .SelectMany(family => family.Index())
            .OrderBy(at => at.Index)
            .Select(at => at.Item);

    /// <summary>Begins the next attempt when one fails or has had its head start. All connections but the winner's are closed.</summary>
    /// <param name="addresses">At least one.</param>
    /// <param name="connect">One attempt.</param>
    /// <param name="cancel">Ends all attempts.</param>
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
            foreach (var lost in running)
                _ = CloseAsync(lost);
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

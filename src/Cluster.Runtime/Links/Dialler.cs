using System.Diagnostics;
using Akka.Actor;
using Akka.Remote.Transport;

namespace ActorCluster.Links;

/// <summary>
/// Opens connections to other nodes, directly or through the intermediate node that <see cref="LinkRoutes"/> currently
/// names. Thread-safe.
/// </summary>
internal sealed class Dialler(Connector connector, LinkRoutes routes, CancellationToken stop)
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Connects to a node. Attempts to reach a member are retried for as long as it is a member; any other node gets
    /// one attempt.
    /// </summary>
    /// <remarks>
    /// The retries hide failures from Akka.Remote. When it learns that a dial has failed, it resets the sequence
    /// numbers of its system messages. If the other end has not reset its own, the next system message, perhaps days
    /// later, is dropped or makes one node quarantine the other.
    /// </remarks>
    /// <param name="peer">The node to connect to.</param>
    /// <param name="timeout">
    /// The timeout after which Akka.Remote gives up. This method gives up a little earlier, because Akka.Remote would
    /// never close a connection that is returned too late.
    /// </param>
    /// <param name="abandoned">Completes when the connection is no longer needed.</param>
    /// <exception cref="InvalidAssociationException">
    /// No attempt succeeded. The message says why the last one failed.
    /// </exception>
    public async Task<(Connection Connection, bool IsRelayed)> DialAsync(Address peer, TimeSpan timeout, Task abandoned)
    {
        var member = routes.MemberAt(LinkRoutes.KeyOf(peer));
        var startedAt = Stopwatch.GetTimestamp();
        while (true)
        {
            using var attemptTimeout = Connector.CreateAttemptTimeout(stop);
            var through = routes.IntermediateFor(peer);
            var attempt = through is null
                ? connector.DialAsync(peer, attemptTimeout.Token)
                : RelayedConnection.DialAsync(connector, peer, through, attemptTimeout.Token);
            while (await Task.WhenAny(attempt, Task.Delay(CheckInterval)).ConfigureAwait(false) != attempt)
                if (ShouldGiveUp() || routes.IntermediateFor(peer) != through)
                    await attemptTimeout.CancelAsync().ConfigureAwait(false);
            try
            {
                var connection = await attempt.ConfigureAwait(false);
                if (!abandoned.IsCompleted)
                    return (connection, through is not null);
                connection.Dispose();
                throw new OperationCanceledException();
            }
            catch (Exception cause) when (Connection.IsConnectionFailure(cause))
            {
                if (routes.IntermediateFor(peer) != through && !ShouldGiveUp())
                    continue;
                if (member is not null && !ShouldGiveUp())
                {
                    routes.ReportUnreachable(member);
                    await Task.Delay(RetryDelay).ConfigureAwait(false);
                }
                if (member is null || ShouldGiveUp())
                    throw new InvalidAssociationException(
                        $"No link to {peer}: {(cause is OperationCanceledException ? "no answer" : cause.Message)}"
                    );
            }
        }

        bool ShouldGiveUp() =>
            stop.IsCancellationRequested
            || abandoned.IsCompleted
            || Stopwatch.GetElapsedTime(startedAt) > timeout * 0.9
            || (member is not null && routes.MemberAt(LinkRoutes.KeyOf(peer))?.Id != member.Id);
    }

    /// <summary>
    /// Whether a node accepts a connection now: directly, or through the intermediate node <paramref name="through"/>.
    /// </summary>
    public async Task<bool> CanReachAsync(Address peer, Address? through = null)
    {
        using var attemptTimeout = Connector.CreateAttemptTimeout(stop);
        try
        {
            if (through is null)
                (await connector.ConnectTcpAsync(peer, attemptTimeout.Token).ConfigureAwait(false)).Dispose();
            else
                (
                    await RelayedConnection
                        .DialAsync(connector, peer, through, attemptTimeout.Token)
                        .ConfigureAwait(false)
                ).Dispose();
            return true;
        }
        catch (Exception cause) when (Connection.IsConnectionFailure(cause))
        {
            return false;
        }
    }
}

using System.Diagnostics;
using Akka.Actor;
using Akka.Remote.Transport;

namespace ActorCluster.Links;

/// <summary>Calls other nodes, by the way that is known at the moment. Thread-safe.</summary>
internal sealed class Dialler(Connector connector, LinkWays ways, CancellationToken stop)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan AgainAfter = TimeSpan.FromMilliseconds(250);

    /// <summary>Tries a member again and again for as long as it is one; anybody else once.</summary>
    /// <remarks>
    /// Told that a dial has failed, Akka.Remote forgets how it has numbered its system messages. Where the other end has not, the next one that is sent,
    /// perhaps days later, is dropped or has one quarantine the other.
    /// </remarks>
    /// <param name="peer">Whom.</param>
    /// <param name="within">After which Akka.Remote would give up by itself, and never close what came later.</param>
    /// <param name="abandoned">Nobody wants it any more.</param>
    /// <exception cref="InvalidAssociationException">Why the last try has failed.</exception>
    public async Task<(Connection Connection, bool IsDetour)> DialAsync(Address peer, TimeSpan within, Task abandoned)
    {
        var (member, since) = (ways.MemberAt(LinkWays.KeyOf(peer)), Stopwatch.GetTimestamp());
        while (true)
        {
            using var limit = Connector.Limit(stop);
            var through = ways.To(peer);
            var dialled = through is null
                ? connector.DialAsync(peer, limit.Token)
                : Passage.DialAsync(connector, peer, through, limit.Token);
            while (await Task.WhenAny(dialled, Task.Delay(LookEvery)).ConfigureAwait(false) != dialled)
                if (IsOver() || ways.To(peer) != through)
                    await limit.CancelAsync().ConfigureAwait(false);
            try
            {
                var connection = await dialled.ConfigureAwait(false);
                if (!abandoned.IsCompleted)
                    return (connection, through is not null);
                connection.Dispose();
                throw new OperationCanceledException();
            }
            catch (Exception cause) when (Connection.IsBreak(cause))
            {
                if (ways.To(peer) != through && !IsOver())
                    continue;
                if (member is not null && !IsOver())
                {
                    ways.Missed(member);
                    await Task.Delay(AgainAfter).ConfigureAwait(false);
                }
                if (member is null || IsOver())
                    throw new InvalidAssociationException(
                        $"No link to {peer}: {(cause is OperationCanceledException ? "no answer" : cause.Message)}"
                    );
            }
        }

        bool IsOver() =>
            stop.IsCancellationRequested
            || abandoned.IsCompleted
            || Stopwatch.GetElapsedTime(since) > within * 0.9
            || (member is not null && ways.MemberAt(LinkWays.KeyOf(peer))?.Id != member.Id);
    }

    /// <summary>Whether a connection to a node can be made now: directly, or through another.</summary>
    public async Task<bool> ReachesAsync(Address peer, Address? through = null)
    {
        using var limit = Connector.Limit(stop);
        try
        {
            if (through is null)
                (await connector.KnockAsync(peer, limit.Token).ConfigureAwait(false)).Dispose();
            else
                (await Passage.DialAsync(connector, peer, through, limit.Token).ConfigureAwait(false)).Dispose();
            return true;
        }
        catch (Exception cause) when (Connection.IsBreak(cause))
        {
            return false;
        }
    }
}

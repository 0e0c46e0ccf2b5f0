using ActorCluster.Common;
using ActorCluster.Membership;
using Akka.Cluster;

namespace ActorCluster.Standalone;

/// <summary>
/// The joiner of <see cref="StoreDowningProvider"/>. The node joins Akka.Cluster by its own means, and this class
/// records that in the membership table, unless another cluster uses the table.
/// </summary>
internal sealed class StandaloneJoiner(
    Cluster cluster,
    MembershipTable table,
    Incarnation self,
    SharedSettings settings,
    NodeTimes times
) : IJoiner
{
    private TimeSpan? _unreachableSince;

    public string? WaitsFor => null;

    public async Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        if (cluster.SelfMember.Status is not (MemberStatus.Up or MemberStatus.WeaklyUp))
            return default;
        if (snapshot.Find(self.Id) is { State: IncarnationState.Starting })
        {
            if (!snapshot.Members.Any())
            {
                await table.BootstrapAsync(Guid.NewGuid().ToString("n"), settings.ToString(), "").ConfigureAwait(false);
                return default; // The next read shows which node bootstraps.
            }
            if (snapshot.Members.FirstOrDefault(row => monitor.UnreachableFor(row) is not null) is { } other)
            {
                // If the unreachable member's process has ended, it is downed within the time below. If its row is
                // still up after that, it is running in another cluster that uses the same table.
                _unreachableSince ??= now;
                return now - _unreachableSince < times.SilentAfter + times.UnresponsiveAfter
                    ? default
                    : EndWith(
                        ExitCodes.Down,
                        $"{other.Name} is a member according to the database but is unreachable from here: "
                            + "there is another cluster"
                    );
            }
            if (settings.DifferenceTo(snapshot.Settings) is { } difference)
                return EndWith(ExitCodes.Rejected, difference);
        }
        return new JoinOutcome(IsMember: await table.MarkUpAsync(snapshot.Cluster, "").ConfigureAwait(false));
    }

    private static JoinOutcome EndWith(int exitCode, string reason) =>
        new(End: new NodeEnd(exitCode, reason, Restarts: false));
}

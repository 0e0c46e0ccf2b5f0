using ActorCluster.Common;
using ActorCluster.Membership;
using Akka.Cluster;

namespace ActorCluster.Standalone;

/// <summary>
/// Records in the membership table that a node has joined by its own means, unless another cluster uses the table.
/// </summary>
internal sealed class StandaloneJoiner(
    Cluster cluster,
    MembershipTable table,
    Incarnation self,
    SharedSettings settings,
    NodeTimes times
) : IJoiner
{
    private TimeSpan? _missesSince;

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
                // A member that has ended would have been downed within this time.
                _missesSince ??= now;
                return now - _missesSince < times.SilentAfter + times.UnresponsiveAfter
                    ? default
                    : Ends(
                        ExitCodes.Down,
                        $"{other.Name} is a member according to the database but is unreachable from here: there is another cluster"
                    );
            }
            if (settings.DifferenceTo(snapshot.Settings) is { } difference)
                return Ends(ExitCodes.Refused, difference);
        }
        return new JoinOutcome(IsMember: await table.EnterAsync(snapshot.Cluster, "").ConfigureAwait(false));
    }

    private static JoinOutcome Ends(int code, string why) => new(End: new NodeEnd(code, why, Restarts: false));
}

using ActorCluster.Common;
using ActorCluster.Membership;
using Akka.Cluster;

namespace ActorCluster.Standalone;

/// <summary>Writes into the store that a node has joined by means of its own, unless another cluster is there.</summary>
internal sealed class StandaloneJoiner(Cluster cluster, MembershipTable table, Incarnation self, SharedSettings settings, NodeTimes times) : IJoiner
{
    private TimeSpan? _missesSince;

    public string? WaitsFor => null;

    public async Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        if (cluster.SelfMember.Status is not (MemberStatus.Up or MemberStatus.WeaklyUp)) return default;
        if (snapshot.Find(self.Id) is { State: IncarnationState.Starting })
        {
            if (!snapshot.Members.Any())
            {
                await table.BootstrapAsync(Guid.NewGuid().ToString("n"), settings.ToString(), "").ConfigureAwait(false);
                return default; // The next look tells who founds.
            }
            if (snapshot.Members.FirstOrDefault(row => monitor.UnreachableFor(row) is not null) is { } other)
            {
                // One that has ended is declared out in less time.
                _missesSince ??= now;
                return now - _missesSince < times.SilentAfter + times.UnresponsiveAfter ? default : Ends(ExitCodes.Down, $"{other.Name} is a member according to the database but is unreachable from here: there is another cluster");
            }
            if (settings.DifferenceTo(snapshot.Settings) is { } difference) return Ends(ExitCodes.Refused, difference);
        }
        return new JoinOutcome(IsMember: await table.EnterAsync(snapshot.Cluster, "").ConfigureAwait(false));
    }

    private static JoinOutcome Ends(int code, string why) => new(End: new NodeEnd(code, why, Restarts: false));
}

using ActorCluster.Common;
using ActorCluster.Membership;
using Akka.Cluster;

namespace ActorCluster.Standalone;

/// <summary>Writes into the store that a node has joined by means of its own, unless another cluster is there.</summary>
internal sealed class Entering(Cluster cluster, MembershipTable place, Life self, SharedSettings settings, NodeTimes times) : IJoining
{
    private TimeSpan? _missesSince;

    public string? WaitsFor => null;

    public async Task<JoinOutcome> NextAsync(Roster roster, LifeWatch watch, TimeSpan now)
    {
        if (cluster.SelfMember.Status is not (MemberStatus.Up or MemberStatus.WeaklyUp)) return default;
        if (roster.Find(self.Id) is { State: LifeState.Starting })
        {
            if (!roster.In.Any())
            {
                await place.FoundAsync(Guid.NewGuid().ToString("n"), settings.ToString(), "").ConfigureAwait(false);
                return default; // The next look tells who founds.
            }
            if (roster.In.FirstOrDefault(l => watch.UnheardFor(l) is not null) is { } other)
            {
                // One that has ended is declared out in less time.
                _missesSince ??= now;
                return now - _missesSince < times.SilentAfter + times.LostAfter ? default : Ends(ExitCodes.Down, $"{other.Name} is a member according to the database but is unreachable from here: there is another cluster");
            }
            if (settings.DifferenceTo(roster.Settings) is { } difference) return Ends(ExitCodes.Refused, difference);
        }
        return new JoinOutcome(IsIn: await place.EnterAsync(roster.Cluster, "").ConfigureAwait(false));
    }

    private static JoinOutcome Ends(int code, string why) => new(End: new NodeEnd(code, why, BeginsAnew: false));
}

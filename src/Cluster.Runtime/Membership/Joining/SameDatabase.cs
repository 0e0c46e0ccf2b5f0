using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>
/// Finds members of the application's cluster that use another database, such as a SQLite file on each machine.
/// </summary>
/// <remarks>
/// Each node starts its responder before it queries the others. So if two nodes start at the same time, at least one of
/// them can query the other, and detects a mismatch.
/// </remarks>
internal static class SameDatabase
{
    private const string ActorName = "actorcluster-same-database";
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(5);

    public static void Serve(ActorSystem system, MembershipTable table) =>
        system.ActorOf(Props.Create(() => new Responder(table)), ActorName);

    /// <summary>
    /// Returns a member whose database lacks this node's row; null if there is none. Members that do not reply are
    /// skipped.
    /// </summary>
    public static async Task<Address?> FindMemberOnOtherDatabaseAsync(ActorSystem system, Incarnation self)
    {
        var cluster = Cluster.Get(system);
        var others = cluster
            .State.Members.Except(cluster.State.Unreachable)
            .Where(member => member.UniqueAddress != cluster.SelfUniqueAddress)
            .ToList();
        var lacksRow = await Task.WhenAll(others.Select(member => LacksRowAsync(system, member.Address, self)))
            .ConfigureAwait(false);
        return others.Where((_, i) => lacksRow[i]).FirstOrDefault()?.Address;
    }

    private static async Task<bool> LacksRowAsync(ActorSystem system, Address member, Incarnation self)
    {
        try
        {
            // A member without ActorCluster replies to Identify by itself, and logs no dead letter.
            var found = await system
                .ActorSelection($"{member}/user/{ActorName}")
                .Ask<ActorIdentity>(new Identify(null), ReplyTimeout)
                .ConfigureAwait(false);
            return found.Subject is { } responder
                && await responder.Ask<int>(self.Id, ReplyTimeout).ConfigureAwait(false) == 0;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }

    /// <summary>Replies to an incarnation's id with the number of rows that have it.</summary>
    private sealed class Responder(MembershipTable table) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is long id)
                _ = ReplyAsync(id, Sender);
        }

        private async Task ReplyAsync(long id, IActorRef asker)
        {
            try
            {
                var snapshot = await table.ReadAsync().ConfigureAwait(false);
                asker.Tell(snapshot.Incarnations.Count(row => row.Id == id), ActorRefs.NoSender);
            }
            catch (StoreUnavailableException)
            {
                // Without the database this member cannot tell, so it does not reply.
            }
        }
    }
}

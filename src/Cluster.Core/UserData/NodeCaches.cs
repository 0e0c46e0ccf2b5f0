using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Akka.Actor;

namespace ActorCluster.UserData;

/// <summary>Has every member drop what it remembers of an erased user's rows.</summary>
internal sealed class NodeCaches(NodeState node, ActorSystem system)
{
    private const string ActorName = "actorcluster-erasure";
    private static readonly TimeSpan s_answersWithin = TimeSpan.FromSeconds(5);

    /// <summary>Lets this node answer. An order is the user's id.</summary>
    public static void Serve(ActorSystem system, ChatHost host) =>
        system.ActorOf(Props.Create(() => new Dropper(host)), ActorName);

    /// <summary>Passes over members of a release that cannot do it. Their update empties their memory.</summary>
    /// <exception cref="HostException">A member has not confirmed it.</exception>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public async Task DropAsync(string user, CancellationToken stop)
    {
        // Not the last heartbeat's snapshot: a node that has joined since may hold the rows already.
        var snapshot = await node.Membership!.Table.ReadAsync().WaitAsync(stop).ConfigureAwait(false);
        var members = snapshot.Members.Where(member => node.IsParticipant(member) && member.Has(EraseCodec.Capability));
        await Task.WhenAll(members.Select(member => AskAsync(member, user, stop))).ConfigureAwait(false);

        // Feed handlers keep rows for a moment, and are not told.
        await Task.Delay(FreshRows.FreshFor, stop).ConfigureAwait(false);
    }

    private async Task AskAsync(Incarnation member, string user, CancellationToken stop)
    {
        try
        {
            await system
                .ActorSelection($"{member.Address}/user/{ActorName}")
                .Ask<int>(user, s_answersWithin, stop)
                .ConfigureAwait(false);
        }
        catch (AskTimeoutException)
        {
            throw new HostException(HostFailure.Timeout, $"Node {member.Name} does not answer.");
        }
    }

    private sealed class Dropper(ChatHost host) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is not string user)
                return;
            host.Erased(user);
            Sender.Tell(1); // A number needs no serializer of ours.
        }
    }
}

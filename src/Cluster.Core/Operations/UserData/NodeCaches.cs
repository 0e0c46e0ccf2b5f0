using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;

namespace ActorCluster.UserData;

/// <summary>Makes every cluster member drop an erased user's data from its in-memory caches.</summary>
internal sealed class NodeCaches(NodeState node, ActorSystem system)
{
    private const string ActorName = "actorcluster-erasure";
    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Starts the actor that drops a user's data from this node's caches when <see cref="DropAsync"/> on any node asks
    /// it to. The request message is the user's id as a string.
    /// </summary>
    public static void Serve(ActorSystem system, ChatHost host) =>
        system.ActorOf(Props.Create(() => new CacheDropActor(host)), ActorName);

    /// <summary>
    /// Sends the request to all members, and waits for their replies.
    /// </summary>
    /// <exception cref="CallFailedException">A member has not replied.</exception>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public async Task DropAsync(string user, CancellationToken stop)
    {
        // Read the membership table instead of using the last heartbeat's snapshot, because a node that has joined
        // since may already have cached the user's data.
        var snapshot = await node.Membership!.Table.ReadAsync().WaitAsync(stop).ConfigureAwait(false);
        var members = snapshot.Members.Where(node.IsParticipant);
        await Task.WhenAll(members.Select(member => AskAsync(member, user, stop))).ConfigureAwait(false);

        // The feed caches rows for a moment and is not notified, so wait until they have expired.
        await Task.Delay(FeedRowCache.MaxAge, stop).ConfigureAwait(false);
    }

    private async Task AskAsync(Incarnation member, string user, CancellationToken stop)
    {
        try
        {
            await system
                .ActorSelection($"{member.Address}/user/{ActorName}")
                .Ask<int>(user, s_replyTimeout, stop)
                .ConfigureAwait(false);
        }
        catch (AskTimeoutException)
        {
            throw new CallFailedException(
                CallFailure.Timeout,
                $"Node {member.Name} did not confirm clearing its caches."
            );
        }
    }

    private sealed class CacheDropActor(ChatHost host) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is not string user)
                return;
            host.RaiseUserErased(user);
            Sender.Tell(1); // The reply is a number, because that needs no custom serializer.
        }
    }
}

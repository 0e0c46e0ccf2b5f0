using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using ActorCluster.Sessions;
using Akka.Actor;

namespace ActorCluster.Commands;

/// <summary>Asks each member, again and again, until it has confirmed or is no member any more.</summary>
internal sealed class ClientSessions(NodeState node, TimeSpan askTimeout) : IClientSessions
{
    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromSeconds(1);

    /// <summary>Lets a node answer. An order is a text: the user, and after a line end the session, if it is one.</summary>
    public static void Serve(ActorSystem system, NodeState node, ImmutableArray<IChatFront> fronts) =>
        system.ActorOf(Props.Create(() => new Closer(fronts)), ActorNameOn(node));

    public Task<DisconnectResult> DisconnectUserAsync(string user, CancellationToken cancel = default) => OrderAsync(ChatNames.User(user), cancel);

    public Task<DisconnectResult> DisconnectSessionAsync(string user, string session, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(session);
        return OrderAsync($"{ChatNames.User(user)}\n{session}", cancel);
    }

    /// <summary>In the application's own cluster the short name may be taken.</summary>
    private static string ActorNameOn(NodeState node) => node.OwnsCluster ? "sessions" : "actorcluster-sessions";

    private async Task<DisconnectResult> OrderAsync(string order, CancellationToken cancel)
    {
        if (node.Life is not { Joined.IsCompleted: true } life) return new DisconnectResult(0, [node.Name]);
        await life.LookAsync().WaitAsync(cancel).ConfigureAwait(false); // A member may have joined since the last look.
        var members = life.Roster.In.Where(node.IsParticipant).ToList();
        var closed = await Task.WhenAll(members.Select(member => AskAsync(life, member, order, cancel))).ConfigureAwait(false);
        return new DisconnectResult(closed.Sum() ?? 0, [.. members.Where((_, i) => closed[i] is null).Select(member => member.Name)]);
    }

    /// <returns>How many connections the member has closed; null without its answer.</returns>
    private async Task<int?> AskAsync(NodeLife life, Life member, string order, CancellationToken cancel)
    {
        for (var since = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(since) < askTimeout;)
        {
            if (life.Roster.Find(member.Id) is not { State: LifeState.In }) return 0; // A node that is downed closes all its connections.
            try
            {
                return await node.System!.ActorSelection($"{member.Address}/user/{ActorNameOn(node)}").Ask<int>(order, AskAgainAfter, cancel).ConfigureAwait(false);
            }
            catch (AskTimeoutException)
            {
                // The order or its answer was lost, or the member runs a release without this service.
            }
        }

        return null;
    }

    private sealed class Closer(ImmutableArray<IChatFront> fronts) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is string order && order.Split('\n', 2) is var parts)
                Sender.Tell(fronts.Sum(front => front.Disconnect(parts[0], parts.ElementAtOrDefault(1))));
        }
    }
}

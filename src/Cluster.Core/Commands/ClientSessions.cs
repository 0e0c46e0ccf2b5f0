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
    public static void Serve(ActorSystem system, NodeState node, ImmutableArray<IChatFront> fronts)
    {
        system.ActorOf(Props.Create(() => new Closer(fronts)), CloserOn(node));
        system.ActorOf(Props.Create(() => new Rechecker(fronts)), RecheckerOn(node));
        system.ActorOf(Props.Create(() => new ProfileNotifier(fronts)), ProfileNotifier.Name);
    }

    public Task<DisconnectResult> DisconnectUserAsync(string user, CancellationToken cancel = default) =>
        OrderAsync(CloserOn(node), ChatNames.User(user), cancel);

    public Task<DisconnectResult> DisconnectSessionAsync(
        string user,
        string session,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(session);
        return OrderAsync(CloserOn(node), $"{ChatNames.User(user)}\n{session}", cancel);
    }

    public Task<DisconnectResult> RecheckUserAsync(string user, CancellationToken cancel = default) =>
        OrderAsync(RecheckerOn(node), ChatNames.User(user), cancel);

    public void NotifyProfileChanged(string user)
    {
        user = ChatNames.User(user);
        if (node.Membership is not { Joined.IsCompleted: true } membership)
            return;
        foreach (var member in membership.Snapshot.Members.Where(node.IsParticipant))
            node.System!.ActorSelection($"{member.Address}/user/{ProfileNotifier.Name}").Tell(user, ActorRefs.NoSender);
    }

    /// <summary>In the application's own cluster the short name may be taken.</summary>
    private static string CloserOn(NodeState node) => node.OwnsCluster ? "sessions" : "actorcluster-sessions";

    /// <summary>An actor of its own, which 0.2.1 lacks: its closer would take any text for a disconnect, and confirm it.</summary>
    private static string RecheckerOn(NodeState node) => $"{CloserOn(node)}-recheck";

    private async Task<DisconnectResult> OrderAsync(string actor, string order, CancellationToken cancel)
    {
        if (node.Membership is not { Joined.IsCompleted: true } membership)
            return new DisconnectResult(0, [node.Name]);
        await membership.RefreshAsync().WaitAsync(cancel).ConfigureAwait(false); // A member may have joined since the last look.
        var members = membership.Snapshot.Members.Where(node.IsParticipant).ToList();
        var closed = await Task.WhenAll(members.Select(member => AskAsync(membership, member, actor, order, cancel)))
            .ConfigureAwait(false);
        return new DisconnectResult(
            closed.Sum() ?? 0,
            [.. members.Where((_, i) => closed[i] is null).Select(member => member.Name)]
        );
    }

    /// <returns>What the member has counted; null without its answer.</returns>
    private async Task<int?> AskAsync(
        MembershipAgent membership,
        Incarnation member,
        string actor,
        string order,
        CancellationToken cancel
    )
    {
        // The order or its answer may be lost. Earlier asks stay open, because a slow policy makes the answer late.
        List<Task<int>> asked = [];
        for (
            var since = Stopwatch.GetTimestamp();
            askTimeout - Stopwatch.GetElapsedTime(since) is { Ticks: > 0 } left;

        )
        {
            if (membership.Snapshot.Find(member.Id) is not { State: IncarnationState.Up })
                return 0; // A node that is downed closes all its connections.
            asked.Add(node.System!.ActorSelection($"{member.Address}/user/{actor}").Ask<int>(order, left, cancel));
            await ((Task)Task.WhenAny(asked).WaitAsync(AskAgainAfter, cancel)).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
            );
            cancel.ThrowIfCancellationRequested();
            if (asked.Find(answer => answer.IsCompletedSuccessfully) is { } answered)
                return await answered.ConfigureAwait(false);
            if (asked.Exists(answer => answer.IsCompleted))
                break;
        }

        return null;
    }

    private sealed class Rechecker(ImmutableArray<IChatFront> fronts) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is string user)
                _ = Task.WhenAll(fronts.Select(front => front.RecheckAsync(user)))
                    .PipeTo(Sender, Self, success: ended => ended.Sum());
        }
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

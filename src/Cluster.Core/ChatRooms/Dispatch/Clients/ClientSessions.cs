using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Membership;
using ActorCluster.Sessions;
using Akka.Actor;

namespace ActorCluster.Commands;

/// <summary>
/// Implements <see cref="IClientSessions"/>. It sends a request to each cluster member, and retries until the member
/// confirms it, leaves the cluster, or <paramref name="askTimeout"/> has passed.
/// </summary>
internal sealed class ClientSessions(NodeState node, TimeSpan askTimeout) : IClientSessions
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    /// <summary>Starts the actors that handle these requests on this node.</summary>
    /// <remarks>
    /// A request is a string: the user's id, followed by a newline and the session's id if it concerns one session.
    /// </remarks>
    public static void StartActors(ActorSystem system, NodeState node, ImmutableArray<IClientTransport> transports)
    {
        system.ActorOf(Props.Create(() => new DisconnectActor(transports)), DisconnectActorName(node));
        system.ActorOf(Props.Create(() => new RecheckActor(transports)), RecheckActorName(node));
        system.ActorOf(Props.Create(() => new ProfileNotifier(transports)), ProfileNotifier.Name);
    }

    public Task<DisconnectResult> DisconnectUserAsync(string user, CancellationToken cancel = default) =>
        AskAllMembersAsync(DisconnectActorName(node), ChatNames.ValidateUser(user), cancel);

    public Task<DisconnectResult> DisconnectSessionAsync(
        string user,
        string session,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(session);
        return AskAllMembersAsync(DisconnectActorName(node), $"{ChatNames.ValidateUser(user)}\n{session}", cancel);
    }

    public Task<DisconnectResult> RecheckUserAsync(string user, CancellationToken cancel = default) =>
        AskAllMembersAsync(RecheckActorName(node), ChatNames.ValidateUser(user), cancel);

    public void NotifyProfileChanged(string user)
    {
        user = ChatNames.ValidateUser(user);
        if (node.Membership is not { Joined.IsCompleted: true })
            return;
        foreach (var member in node.NoticeRecipients)
            node.System!.ActorSelection($"{member.Address}/user/{ProfileNotifier.Name}").Tell(user, ActorRefs.NoSender);
    }

    /// <summary>
    /// Returns the name of the actor that closes connections. If the node runs in the application's own Akka cluster,
    /// the name has a prefix, because the application may have an actor named "sessions".
    /// </summary>
    private static string DisconnectActorName(NodeState node) =>
        node.OwnsCluster ? "sessions" : "actorcluster-sessions";

    /// <summary>Returns the name of the actor that rechecks subscriptions.</summary>
    private static string RecheckActorName(NodeState node) => $"{DisconnectActorName(node)}-recheck";

    private async Task<DisconnectResult> AskAllMembersAsync(string actor, string request, CancellationToken cancel)
    {
        if (node.Membership is not { Joined.IsCompleted: true } membership)
            return new DisconnectResult(0, [node.Name]);

        // A member may have joined since the last membership snapshot.
        await membership.RefreshAsync().WaitAsync(cancel).ConfigureAwait(false);
        var members = membership.Snapshot.Members.Where(node.IsParticipant).ToList();
        var counts = await Task.WhenAll(members.Select(member => AskAsync(membership, member, actor, request, cancel)))
            .ConfigureAwait(false);
        return new DisconnectResult(
            counts.Sum() ?? 0,
            [.. members.Where((_, i) => counts[i] is null).Select(member => member.Name)]
        );
    }

    /// <summary>
    /// Returns the number of connections or subscriptions that a member has ended, or null if it did not reply.
    /// </summary>
    private async Task<int?> AskAsync(
        MembershipAgent membership,
        Incarnation member,
        string actor,
        string request,
        CancellationToken cancel
    )
    {
        // The request or its reply may be lost, so it is repeated. Replies to earlier attempts still count, because a
        // slow policy may only have delayed them.
        List<Task<int>> asks = [];
        for (
            var startedAt = Stopwatch.GetTimestamp();
            askTimeout - Stopwatch.GetElapsedTime(startedAt) is { Ticks: > 0 } remaining;

        )
        {
            if (membership.Snapshot.Find(member.Id) is not { State: IncarnationState.Up })
                return 0; // A node that is downed closes all its connections.
            asks.Add(
                node.System!.ActorSelection($"{member.Address}/user/{actor}").Ask<int>(request, remaining, cancel)
            );
            await ((Task)Task.WhenAny(asks).WaitAsync(RetryInterval, cancel)).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
            );
            cancel.ThrowIfCancellationRequested();
            if (asks.Exists(ask => ask.IsCompletedSuccessfully))
                return await HighestCountAsync(asks, cancel).ConfigureAwait(false);
            if (asks.Exists(ask => ask.IsCompleted))
                break;
        }

        return null;
    }

    /// <summary>Any of the overlapping attempts may be the one that has ended the subscriptions.</summary>
    private static async Task<int> HighestCountAsync(List<Task<int>> asks, CancellationToken cancel)
    {
        await ((Task)Task.WhenAll(asks))
            .WaitAsync(2 * RetryInterval, cancel)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return (await Task.WhenAll(asks.Where(ask => ask.IsCompletedSuccessfully)).ConfigureAwait(false)).Max();
    }

    private sealed class RecheckActor(ImmutableArray<IClientTransport> transports) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is string user)
                _ = Task.WhenAll(transports.Select(transport => transport.RecheckAsync(user)))
                    .PipeTo(Sender, Self, success: ended => ended.Sum());
        }
    }

    private sealed class DisconnectActor(ImmutableArray<IClientTransport> transports) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is string request && request.Split('\n', 2) is var parts)
                Sender.Tell(transports.Sum(transport => transport.Disconnect(parts[0], parts.ElementAtOrDefault(1))));
        }
    }
}

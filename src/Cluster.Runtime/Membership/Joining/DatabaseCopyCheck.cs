using System.Collections.Concurrent;
using ActorCluster.Storage;
using Akka.Actor;

namespace ActorCluster.Membership;

/// <summary>
/// Asks running members whether their database has the row that this starting node has just written. If a member's
/// database lacks the row, this node runs on a copy of the cluster's database. Thread-safe.
/// </summary>
internal sealed class DatabaseCopyCheck(ActorSystem system, Incarnation self)
{
    private const string ActorName = "admission";
    private const string Known = "known";
    private const string Unknown = "unknown";
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<long, Task<object>> _replies = new();

    /// <summary>Starts the actor that replies to these queries on a member.</summary>
    /// <param name="system">The member's actor system.</param>
    /// <param name="read">Reads the member's membership table.</param>
    public static void Serve(ActorSystem system, Func<Task<MembershipSnapshot>> read) =>
        system.ActorOf(Props.Create(() => new Responder(read)), ActorName);

    /// <summary>
    /// Returns true once the member has replied that its database lacks this node's row. It never blocks: it starts a
    /// query at the first call, and again after a query has failed.
    /// </summary>
    public bool IsUnknownTo(Incarnation member)
    {
        if (
            !_replies.TryGetValue(member.Id, out var reply)
            || reply is { IsCompleted: true, IsCompletedSuccessfully: false }
        )
        {
            var query = $"{member.Id} {self.Id}";
            reply = _replies[member.Id] = system
                .ActorSelection($"{member.Address}/user/{ActorName}")
                .Ask<object>(query, ReplyTimeout);
        }

        return reply is { IsCompletedSuccessfully: true, Result: Unknown };
    }

    private sealed class Responder(Func<Task<MembershipSnapshot>> read) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is string query && query.Split(' ') is [var member, var askerId])
                _ = ReplyAsync(member, askerId, Sender);
        }

        private async Task ReplyAsync(string member, string askerId, IActorRef sender)
        {
            try
            {
                var ids = (await read().ConfigureAwait(false))
                    .Incarnations.Select(incarnation => $"{incarnation.Id}")
                    .ToHashSet();
                // The query names the incarnation that it is meant for. If this database does not list that
                // incarnation, this node belongs to another cluster and only has the same address, so it must not
                // reply.
                if (ids.Contains(member))
                    sender.Tell(ids.Contains(askerId) ? Known : Unknown, ActorRefs.NoSender);
            }
            catch (StoreUnavailableException)
            {
                // The querying node retries.
            }
        }
    }
}

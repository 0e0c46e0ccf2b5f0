using System.Collections.Concurrent;
using ActorCluster.Storage;
using Akka.Actor;

namespace ActorCluster.Membership;

/// <summary>
/// Asks members whether their database has this node's row. If not, this node runs on a copy. Thread-safe.
/// </summary>
/// <remarks>Nodes of 0.2.0 do not answer. A node joins them only if their heartbeats arrive in its own database.</remarks>
internal sealed class DatabaseCopyCheck(ActorSystem system, Incarnation self)
{
    private const string ActorName = "admission";
    private const string Known = "known";
    private const string Unknown = "unknown";
    private static readonly TimeSpan AnswersWithin = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<long, Task<object>> _answers = new();

    /// <summary>Starts the actor that answers on a member.</summary>
    /// <param name="system">The member's actor system.</param>
    /// <param name="read">Reads the member's membership table.</param>
    public static void Serve(ActorSystem system, Func<Task<MembershipSnapshot>> read) =>
        system.ActorOf(Props.Create(() => new Responder(read)), ActorName);

    /// <summary>True once the member has said that it does not know this node. Asks again until it has an answer.</summary>
    public bool IsUnknownTo(Incarnation member)
    {
        if (
            !_answers.TryGetValue(member.Id, out var answer)
            || answer is { IsCompleted: true, IsCompletedSuccessfully: false }
        )
        {
            var question = $"{member.Id} {self.Id}";
            answer = _answers[member.Id] = system
                .ActorSelection($"{member.Address}/user/{ActorName}")
                .Ask<object>(question, AnswersWithin);
        }

        return answer is { IsCompletedSuccessfully: true, Result: Unknown };
    }

    private sealed class Responder(Func<Task<MembershipSnapshot>> read) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is string question && question.Split(' ') is [var member, var asker])
                _ = AnswerAsync(member, asker, Sender);
        }

        private async Task AnswerAsync(string member, string asker, IActorRef sender)
        {
            try
            {
                var ids = (await read().ConfigureAwait(false))
                    .Incarnations.Select(incarnation => $"{incarnation.Id}")
                    .ToHashSet();
                // A node that has merely taken over the member's address belongs to another cluster, and has nothing to say.
                if (ids.Contains(member))
                    sender.Tell(ids.Contains(asker) ? Known : Unknown, ActorRefs.NoSender);
            }
            catch (StoreUnavailableException)
            {
                // The asker tries again.
            }
        }
    }
}

using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>Checks that the actor systems of the members answer this node, before it joins them.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class ReachabilityProbe(ActorSystem system)
{
    private static readonly TimeSpan AnswersWithin = TimeSpan.FromSeconds(2);

    /// <summary>Answers expire, because a link may fail while this node waits for another member.</summary>
    private static readonly TimeSpan AnswerValidFor = TimeSpan.FromSeconds(3);

    /// <summary>
    /// After a network partition, a connection may exchange heartbeats while nobody reads its messages. Akka.Remote
    /// never closes it.
    /// </summary>
    private static readonly TimeSpan ReconnectsAfter = 3 * AnswersWithin;

    /// <summary>
    /// On an overloaded machine a handshake takes longer, and each new one adds load, so the wait doubles this many
    /// times.
    /// </summary>
    private const int DoubledMax = 2;

    private readonly Dictionary<long, (long Since, int Dialled)> _missed = [];
    private readonly Dictionary<long, (Task Answer, long AskedAt)> _asked = [];
    private readonly ConcurrentDictionary<long, long> _answered = new();

    /// <summary>
    /// True if the member has answered recently. It is asked again before its answer expires, so that all answers can
    /// be valid at the same moment.
    /// </summary>
    public bool IsReachable(Incarnation incarnation)
    {
        var has = _answered.TryGetValue(incarnation.Id, out var at) && Stopwatch.GetElapsedTime(at) < AnswerValidFor;
        if (has)
        {
            _missed.Remove(incarnation.Id);
        }
        else if (
            !_missed.TryAdd(incarnation.Id, (Stopwatch.GetTimestamp(), 0))
            && _missed[incarnation.Id] is var (since, dialled)
            && Stopwatch.GetElapsedTime(since) > ReconnectsAfter * (1 << dialled)
        )
        {
            _missed[incarnation.Id] = (Stopwatch.GetTimestamp(), Math.Min(dialled + 1, DoubledMax));
            // Without a UID, this only closes the connection.
            ((IRemoteActorRefProvider)((ExtendedActorSystem)system).Provider).Quarantine(
                Address.Parse(incarnation.Address),
                uid: null
            );
        }
        if (
            !_asked.TryGetValue(incarnation.Id, out var asked)
            || (asked.Answer.IsCompleted && (!has || Stopwatch.GetElapsedTime(asked.AskedAt) > AnswerValidFor / 3))
        )
            _asked[incarnation.Id] = (AskAsync(incarnation), Stopwatch.GetTimestamp());
        return has;
    }

    private async Task AskAsync(Incarnation incarnation)
    {
        try
        {
            await system
                .ActorSelection($"{incarnation.Address}/system/cluster")
                .ResolveOne(AnswersWithin)
                .ConfigureAwait(false);
            _answered[incarnation.Id] = Stopwatch.GetTimestamp();
        }
        catch (Exception cause) when (cause is ActorNotFoundException or TaskCanceledException or AskTimeoutException)
        {
            _answered.TryRemove(incarnation.Id, out _);
        }
    }
}

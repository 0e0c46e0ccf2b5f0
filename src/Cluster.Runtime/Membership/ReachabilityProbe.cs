using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>Asks members whether their actor systems answer this one, before it joins them.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class ReachabilityProbe(ActorSystem system)
{
    private static readonly TimeSpan AnswersWithin = TimeSpan.FromSeconds(2);

    /// <summary>A link may be cut while this node waits for somebody else.</summary>
    private static readonly TimeSpan AnswerValidFor = TimeSpan.FromSeconds(3);

    /// <summary>After a cut a connection may stand, and beat, while nobody reads its messages. Akka.Remote keeps it for ever.</summary>
    private static readonly TimeSpan ReconnectsAfter = 3 * AnswersWithin;

    /// <summary>On a machine that is overloaded a handshake takes longer than that, and each new one adds to the load: so the wait doubles.</summary>
    private const int DoubledMax = 2;

    private readonly Dictionary<long, (long Since, int Dialled)> _missed = [];
    private readonly Dictionary<long, (Task Answer, long AskedAt)> _asked = [];
    private readonly ConcurrentDictionary<long, long> _answered = new();

    /// <summary>True if it has answered lately. It is asked again before that is over, so that there is a moment at which it holds for all.</summary>
    public bool IsReachable(Incarnation incarnation)
    {
        var has = _answered.TryGetValue(incarnation.Id, out var at) && Stopwatch.GetElapsedTime(at) < AnswerValidFor;
        if (has)
        {
            _missed.Remove(incarnation.Id);
        }
        else if (!_missed.TryAdd(incarnation.Id, (Stopwatch.GetTimestamp(), 0)) && _missed[incarnation.Id] is var (since, dialled)
            && Stopwatch.GetElapsedTime(since) > ReconnectsAfter * (1 << dialled))
        {
            _missed[incarnation.Id] = (Stopwatch.GetTimestamp(), Math.Min(dialled + 1, DoubledMax));
            ((IRemoteActorRefProvider)((ExtendedActorSystem)system).Provider).Quarantine(Address.Parse(incarnation.Address), uid: null); // Without a UID it only hangs up.
        }
        if (!_asked.TryGetValue(incarnation.Id, out var asked) || (asked.Answer.IsCompleted && (!has || Stopwatch.GetElapsedTime(asked.AskedAt) > AnswerValidFor / 3)))
            _asked[incarnation.Id] = (AskAsync(incarnation), Stopwatch.GetTimestamp());
        return has;
    }

    private async Task AskAsync(Incarnation incarnation)
    {
        try
        {
            await system.ActorSelection($"{incarnation.Address}/system/cluster").ResolveOne(AnswersWithin).ConfigureAwait(false);
            _answered[incarnation.Id] = Stopwatch.GetTimestamp();
        }
        catch (Exception cause) when (cause is ActorNotFoundException or TaskCanceledException or AskTimeoutException)
        {
            _answered.TryRemove(incarnation.Id, out _);
        }
    }
}

using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>Asks members whether their actor systems answer this one, before it joins them.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class Greetings(ActorSystem system)
{
    private static readonly TimeSpan AnswersWithin = TimeSpan.FromSeconds(2);

    /// <summary>A link may be cut while this node waits for somebody else.</summary>
    private static readonly TimeSpan HoldsFor = TimeSpan.FromSeconds(3);

    /// <summary>After a cut a connection may stand, and beat, while nobody reads its messages. Akka.Remote keeps it for ever.</summary>
    private static readonly TimeSpan DialsAnewAfter = 3 * AnswersWithin;

    /// <summary>On a machine that is overloaded a handshake takes longer than that, and each new one adds to the load: so the wait doubles.</summary>
    private const int DoubledMax = 2;

    private readonly Dictionary<long, (long Since, int Dialled)> _missed = [];
    private readonly Dictionary<long, (Task Answer, long AskedAt)> _asked = [];
    private readonly ConcurrentDictionary<long, long> _answered = new();

    /// <summary>True if it has answered lately. It is asked again before that is over, so that there is a moment at which it holds for all.</summary>
    public bool DoesAnswer(Life life)
    {
        var has = _answered.TryGetValue(life.Id, out var at) && Stopwatch.GetElapsedTime(at) < HoldsFor;
        if (has)
        {
            _missed.Remove(life.Id);
        }
        else if (!_missed.TryAdd(life.Id, (Stopwatch.GetTimestamp(), 0)) && _missed[life.Id] is var (since, dialled)
            && Stopwatch.GetElapsedTime(since) > DialsAnewAfter * (1 << dialled))
        {
            _missed[life.Id] = (Stopwatch.GetTimestamp(), Math.Min(dialled + 1, DoubledMax));
            ((IRemoteActorRefProvider)((ExtendedActorSystem)system).Provider).Quarantine(Address.Parse(life.Address), uid: null); // Without a UID it only hangs up.
        }
        if (!_asked.TryGetValue(life.Id, out var asked) || (asked.Answer.IsCompleted && (!has || Stopwatch.GetElapsedTime(asked.AskedAt) > HoldsFor / 3)))
            _asked[life.Id] = (AskAsync(life), Stopwatch.GetTimestamp());
        return has;
    }

    private async Task AskAsync(Life life)
    {
        try
        {
            await system.ActorSelection($"{life.Address}/system/cluster").ResolveOne(AnswersWithin).ConfigureAwait(false);
            _answered[life.Id] = Stopwatch.GetTimestamp();
        }
        catch (Exception cause) when (cause is ActorNotFoundException or TaskCanceledException or AskTimeoutException)
        {
            _answered.TryRemove(life.Id, out _);
        }
    }
}

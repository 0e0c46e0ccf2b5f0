using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;

namespace ActorCluster.Effects;

/// <summary>An effect that its receiver has rejected, and that nothing makes up for.</summary>
internal sealed record LostWork(string Sender, string Receiver, string Reason);

/// <summary>Remembers between which kinds this node has dropped rejected effects. Thread-safe.</summary>
internal sealed class DroppedEffects
{
    private static readonly TimeSpan s_reportedFor = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, long> _lastDropped = new();

    /// <summary>The warnings are public, so they name only kinds.</summary>
    public IEnumerable<Finding> Warnings =>
        from route in _lastDropped
        where Stopwatch.GetElapsedTime(route.Value) < s_reportedFor
        orderby route.Key
        select Finding.Warning(
            Codes.EffectsDropped,
            $"Effects from {route.Key} were rejected within the last hour, and are dropped. "
                + "The log has each with its reason (events 2381 and 2382, at the level Information).",
            route.Key
        );

    public static string RouteOf(string sender, string receiver) =>
        $"{EffectAddress.GroupOf(sender).TrimEnd(':')} to {EffectAddress.GroupOf(receiver).TrimEnd(':')}";

    /// <summary>
    /// Returns the work that is lost when a row ends with a rejection, or null. Work is lost if it was rejected and the
    /// sender has stored nothing about that. There are two exceptions: an entity's rejection is an answer to the rule
    /// that sees it, and a failed job is kept, and has a condition of its own.
    /// </summary>
    public static LostWork? LostWorkOf(WaitingEffect effect, string reason)
    {
        if (effect.OutcomeBytes is not { } outcome)
            return new(effect.Sender, effect.Receiver, reason);
        return
            EffectAddress.GroupOf(effect.Sender) == EffectAddress.Rooms
            && StoredOutcome.Read(outcome).Rejection is { } rejection
            && rejection != StoredOutcome.Skipped.Rejection
            ? new(effect.Receiver, effect.Sender, rejection)
            : null;
    }

    public void Add(LostWork lost) => _lastDropped[RouteOf(lost.Sender, lost.Receiver)] = Stopwatch.GetTimestamp();
}

using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;

namespace ActorCluster.Effects;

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
                + "The log has each with its reason (event 2381).",
            route.Key
        );

    public static string RouteOf(string sender, string receiver) =>
        $"{EffectAddress.GroupOf(sender).TrimEnd(':')} to {EffectAddress.GroupOf(receiver).TrimEnd(':')}";

    public void Add(WaitingEffect effect) =>
        _lastDropped[RouteOf(effect.Sender, effect.Receiver)] = Stopwatch.GetTimestamp();
}

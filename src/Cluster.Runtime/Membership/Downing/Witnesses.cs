using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Membership;

/// <summary>
/// Probes each witness every second, so that a lost witness is noticed before a network partition. A witness is an
/// external system that a side of a partition must reach in order to survive. Thread-safe.
/// </summary>
internal sealed class Witnesses : IDisposable
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new();
    private readonly ProbeResult[] _results;

    public Witnesses(ImmutableArray<string> witnesses, ILogger log)
    {
        _results = [.. witnesses.Select(w => new ProbeResult(WitnessAddress.Redact(w), false, "", null))];
        foreach (var (index, witness) in witnesses.Index())
            _ = Task.Run(() => ProbeRepeatedlyAsync(index, witness, log));
    }

    public ImmutableArray<WitnessStatusLine> Status =>
        [.. _results.Select(w => new WitnessStatusLine(w.Witness, w.IsSeen, w.Answer, w.Age?.TotalSeconds))];

    /// <summary>
    /// Returns how many witnesses passed their latest probe within this time. Callers pass the duration of a network
    /// partition, because an earlier response does not show that this side still reaches the witness.
    /// </summary>
    public int SeenWithin(TimeSpan time) => _results.Count(w => w.IsSeen && w.Age <= time);

    public void Dispose() => _stop.Cancel();

    private async Task ProbeRepeatedlyAsync(int index, string witness, ILogger log)
    {
        while (
            await WitnessProbe.ProbeAsync(witness, _stop.Token).ConfigureAwait(false) is var (isSeen, answer)
            && !_stop.IsCancellationRequested
        )
        {
            var previous = _results[index];
            if (!isSeen && (previous.IsSeen || previous.At is null))
                log.WitnessUnreachable(previous.Witness, answer);
            Volatile.Write(
                ref _results[index],
                new ProbeResult(previous.Witness, isSeen, answer, Stopwatch.GetTimestamp())
            );
            await Task.Delay(ProbeInterval, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private sealed record ProbeResult(string Witness, bool IsSeen, string Answer, long? At)
    {
        public TimeSpan? Age => At is { } at ? Stopwatch.GetElapsedTime(at) : null;
    }
}

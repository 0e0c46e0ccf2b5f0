using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Membership;

/// <summary>
/// Asks each witness every second, so that a lost witness is noticed before a network partition. Thread-safe.
/// </summary>
internal sealed class Witnesses : IDisposable
{
    private static readonly TimeSpan Between = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new();
    private readonly LastAnswer[] _answers;

    public Witnesses(ImmutableArray<string> witnesses, ILogger log)
    {
        _answers = [.. witnesses.Select(w => new LastAnswer(WitnessAddress.Shown(w), false, "", null))];
        foreach (var (index, witness) in witnesses.Index())
            _ = Task.Run(() => KeepAskingAsync(index, witness, log));
    }

    public ImmutableArray<WitnessStatusLine> Status =>
        [.. _answers.Select(w => new WitnessStatusLine(w.Witness, w.IsSeen, w.Answer, w.Age?.TotalSeconds))];

    /// <summary>
    /// How many have answered within this time. Answers from before a network partition say nothing about it.
    /// </summary>
    public int SeenWithin(TimeSpan time) => _answers.Count(w => w.IsSeen && w.Age <= time);

    public void Dispose() => _stop.Cancel();

    private async Task KeepAskingAsync(int index, string witness, ILogger log)
    {
        while (
            await WitnessCall.AskAsync(witness, _stop.Token).ConfigureAwait(false) is var (isSeen, answer)
            && !_stop.IsCancellationRequested
        )
        {
            var before = _answers[index];
            if (!isSeen && (before.IsSeen || before.At is null))
                log.WitnessMissed(before.Witness, answer);
            Volatile.Write(
                ref _answers[index],
                new LastAnswer(before.Witness, isSeen, answer, Stopwatch.GetTimestamp())
            );
            await Task.Delay(Between, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private sealed record LastAnswer(string Witness, bool IsSeen, string Answer, long? At)
    {
        public TimeSpan? Age => At is { } at ? Stopwatch.GetElapsedTime(at) : null;
    }
}

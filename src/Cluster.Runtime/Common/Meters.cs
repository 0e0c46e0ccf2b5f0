using System.Diagnostics.Metrics;

namespace ActorCluster.Common;

/// <summary>The instruments of one node incarnation.</summary>
internal sealed class Meters : IDisposable
{
    private readonly Meter _meter = new(Spans.Name);
    private readonly Histogram<double> _calls;
    private readonly Histogram<double> _jobs;
    private long _messages;
    private long _overloads;

    public Meters()
    {
        _calls = Seconds(
            "room.call.duration",
            "From a command to a room until its reply, including retries.",
            [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]
        );
        _jobs = Seconds(
            "job.duration",
            "Attempts of jobs, by the state that follows.",
            [0.01, 0.1, 1, 10, 60, 600, 3_600]
        );
        _meter.CreateObservableCounter(
            "actorcluster.messages",
            () => Messages,
            "{message}",
            "Messages that were sent through this node and stored."
        );
        _meter.CreateObservableCounter(
            "actorcluster.client.overloads",
            () => Volatile.Read(ref _overloads),
            "{command}",
            "Commands that were rejected because rooms could not keep up."
        );
    }

    /// <summary>Sent through this node and stored, since it started.</summary>
    public long Messages => Volatile.Read(ref _messages);

    /// <summary>Of commands to rooms. Counted whether or not anybody listens, for the control centre.</summary>
    public LatencyCounts Latencies { get; } = new();

    /// <summary>The clients of this node.</summary>
    public Func<long> Connections { get; set; } = static () => 0;

    public void MessageStored() => Interlocked.Increment(ref _messages);

    public void Overloaded() => Interlocked.Increment(ref _overloads);

    public bool TimesCalls => _calls.Enabled;

    public void CallEnded(string method, string? error, TimeSpan took)
    {
        KeyValuePair<string, object?> named = new("rpc.method", method);
        if (error is null)
            _calls.Record(took.TotalSeconds, named);
        else
            _calls.Record(took.TotalSeconds, named, new("error.type", error));
    }

    public void JobEnded(string kind, string state, TimeSpan took) =>
        _jobs.Record(took.TotalSeconds, new("actorcluster.job.kind", kind), new("actorcluster.job.state", state));

    /// <summary>A number that is read whenever somebody asks.</summary>
    public void Show(string name, string counted, string description, Func<long> read) =>
        _meter.CreateObservableUpDownCounter($"actorcluster.{name}", read, $"{{{counted}}}", description);

    /// <summary>A quantity that is read whenever somebody asks, and left out while it is null.</summary>
    public void ShowGauge(string name, string unit, string description, Func<double?> read) =>
        _meter.CreateObservableGauge(
            $"actorcluster.{name}",
            () => read() is { } value ? [new Measurement<double>(value)] : Enumerable.Empty<Measurement<double>>(),
            unit,
            description
        );

    /// <summary>A duration for each of some names, read whenever somebody asks. Those without a value are left out.</summary>
    public void ShowSeconds(
        string name,
        string description,
        string tag,
        Func<IEnumerable<(string Name, double? Seconds)>> read
    ) =>
        _meter.CreateObservableGauge(
            $"actorcluster.{name}",
            () =>
                read()
                    .Where(one => one.Seconds is not null)
                    .Select(one => new Measurement<double>(
                        one.Seconds!.Value,
                        new KeyValuePair<string, object?>(tag, one.Name)
                    )),
            "s",
            description
        );

    public void Dispose() => _meter.Dispose();

    private Histogram<double> Seconds(string name, string description, double[] bounds) =>
        _meter.CreateHistogram(
            $"actorcluster.{name}",
            "s",
            description,
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = bounds }
        );
}

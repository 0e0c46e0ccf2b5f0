using System.Diagnostics.Metrics;

namespace ActorCluster.Common;

/// <summary>The metric instruments of one node incarnation.</summary>
internal sealed class Meters : IDisposable
{
    private readonly Meter _meter = new(Spans.Name);
    private readonly Histogram<double> _callDurations;
    private readonly Histogram<double> _jobDurations;
    private long _messages;
    private long _overloads;

    public Meters()
    {
        _callDurations = CreateDurationHistogram(
            "room.call.duration",
            "The time from sending a command to a room until its reply arrives, including retries.",
            [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]
        );
        _jobDurations = CreateDurationHistogram(
            "job.duration",
            "The duration of each attempt to run a job, tagged with the job's state after the attempt.",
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

    /// <summary>The number of messages that were sent through this node and stored since it started.</summary>
    public long Messages => Volatile.Read(ref _messages);

    /// <summary>
    /// The latencies of commands to rooms. They are recorded even without a metrics listener, because the control
    /// centre (the operators' web page) shows them.
    /// </summary>
    public LatencyCounts Latencies { get; } = new();

    /// <summary>Returns the number of clients that are connected to this node.</summary>
    public Func<long> Connections { get; set; } = static () => 0;

    public void MessageStored() => Interlocked.Increment(ref _messages);

    /// <summary>Counts a command that was rejected because rooms could not keep up.</summary>
    public void Overloaded() => Interlocked.Increment(ref _overloads);

    /// <summary>Whether a listener collects the durations of calls.</summary>
    public bool IsCallTimingEnabled => _callDurations.Enabled;

    /// <summary>Records the duration of a call. <paramref name="error"/> is null if the call succeeded.</summary>
    public void CallEnded(string method, string? error, TimeSpan duration)
    {
        KeyValuePair<string, object?> methodTag = new("rpc.method", method);
        if (error is null)
            _callDurations.Record(duration.TotalSeconds, methodTag);
        else
            _callDurations.Record(duration.TotalSeconds, methodTag, new("error.type", error));
    }

    public void JobEnded(string kind, string state, TimeSpan duration) =>
        _jobDurations.Record(
            duration.TotalSeconds,
            new("actorcluster.job.kind", kind),
            new("actorcluster.job.state", state)
        );

    /// <summary>Registers an up-down counter that is read on each collection.</summary>
    public void ObserveCount(string name, string unit, string description, Func<long> read) =>
        _meter.CreateObservableUpDownCounter($"actorcluster.{name}", read, $"{{{unit}}}", description);

    /// <summary>Registers a gauge that is read on each collection, and omitted while its value is null.</summary>
    public void ObserveGauge(string name, string unit, string description, Func<double?> read) =>
        _meter.CreateObservableGauge(
            $"actorcluster.{name}",
            () => read() is { } value ? [new Measurement<double>(value)] : Enumerable.Empty<Measurement<double>>(),
            unit,
            description
        );

    /// <summary>
    /// Registers a gauge with one duration for each name, which becomes the value of <paramref name="tag"/>. Names
    /// without a duration are omitted.
    /// </summary>
    public void ObserveSeconds(
        string name,
        string description,
        string tag,
        Func<IEnumerable<(string Name, double? Seconds)>> read
    ) =>
        _meter.CreateObservableGauge(
            $"actorcluster.{name}",
            () =>
                read()
                    .Where(entry => entry.Seconds is not null)
                    .Select(entry => new Measurement<double>(
                        entry.Seconds!.Value,
                        new KeyValuePair<string, object?>(tag, entry.Name)
                    )),
            "s",
            description
        );

    public void Dispose() => _meter.Dispose();

    private Histogram<double> CreateDurationHistogram(string name, string description, double[] bounds) =>
        _meter.CreateHistogram(
            $"actorcluster.{name}",
            "s",
            description,
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = bounds }
        );
}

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
            Metrics.RoomCallDuration,
            [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]
        );
        _jobDurations = CreateDurationHistogram(Metrics.JobDuration, [0.01, 0.1, 1, 10, 60, 600, 3_600]);
        ObserveTotal(Metrics.Messages, () => Messages);
        ObserveTotal(Metrics.ClientOverloads, () => Volatile.Read(ref _overloads));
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
        KeyValuePair<string, object?> methodTag = new(Metrics.MethodTag, method);
        if (error is null)
            _callDurations.Record(duration.TotalSeconds, methodTag);
        else
            _callDurations.Record(duration.TotalSeconds, methodTag, new(Metrics.ErrorTag, error));
    }

    public void JobEnded(string kind, string state, TimeSpan duration) =>
        _jobDurations.Record(duration.TotalSeconds, new(Metrics.JobKindTag, kind), new(Metrics.JobStateTag, state));

    /// <summary>Registers an up-down counter that is read on each collection.</summary>
    public void ObserveCount(Metric metric, Func<long> read) =>
        _meter.CreateObservableUpDownCounter(metric.Name, read, metric.Unit, metric.Description);

    /// <summary>Registers a gauge that is read on each collection, and omitted while its value is null.</summary>
    public void ObserveGauge(Metric metric, Func<double?> read) =>
        _meter.CreateObservableGauge(
            metric.Name,
            () => read() is { } value ? [new Measurement<double>(value)] : Enumerable.Empty<Measurement<double>>(),
            metric.Unit,
            metric.Description
        );

    /// <summary>
    /// Registers a gauge with one duration for each name, which becomes the value of the metric's only tag. Names
    /// without a duration are omitted.
    /// </summary>
    public void ObserveSeconds(Metric metric, Func<IEnumerable<(string Name, double? Seconds)>> read) =>
        _meter.CreateObservableGauge(
            metric.Name,
            () =>
                read()
                    .Where(entry => entry.Seconds is not null)
                    .Select(entry => new Measurement<double>(
                        entry.Seconds!.Value,
                        new KeyValuePair<string, object?>(metric.Tags.Single(), entry.Name)
                    )),
            metric.Unit,
            metric.Description
        );

    /// <summary>Registers a gauge that is 1 for each list of values, which are those of the metric's tags.</summary>
    public void ObserveFlags(Metric metric, Func<IEnumerable<string[]>> read) =>
        _meter.CreateObservableGauge(
            metric.Name,
            () =>
                read()
                    .Select(values => new Measurement<int>(
                        1,
                        metric.Tags.Zip(values, KeyValuePair.Create<string, object?>)
                    )),
            metric.Unit,
            metric.Description
        );

    public void Dispose() => _meter.Dispose();

    private void ObserveTotal(Metric metric, Func<long> read) =>
        _meter.CreateObservableCounter(metric.Name, read, metric.Unit, metric.Description);

    private Histogram<double> CreateDurationHistogram(Metric metric, double[] bounds) =>
        _meter.CreateHistogram(
            metric.Name,
            metric.Unit,
            metric.Description,
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = bounds }
        );
}

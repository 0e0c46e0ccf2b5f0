using System.Collections.Concurrent;
using ActorCluster.Common;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Entities;

/// <summary>
/// Reports the stored events of a kind that no longer fit their types, once for each name of an event. Also reports
/// the first state that JSON resets in part, cannot hold, or makes too large. Thread-safe.
/// </summary>
internal sealed partial class ChangedEvents(string kind)
{
    private readonly ConcurrentDictionary<string, string> _changes = new(StringComparer.Ordinal);
    private string? _lossWarning;
    private string? _sizeWarning;
    private string? _reset;

    public ILogger? Log { get; set; }

    /// <summary>The first member of a state or an event that JSON has reset, and why; null for none.</summary>
    public string? Reset => _reset;

    /// <summary>The node's warnings. They are public, so only the log names an entity.</summary>
    public IEnumerable<string> Warnings =>
        _changes
            .Select(change =>
                $"Stored events '{change.Key}' of the kind {kind} no longer fit their type, and may give wrong states: "
                + $"{change.Value}. Restore the stored names and numbers, and raise StateVersion."
            )
            .Concat([_lossWarning, _sizeWarning, ResetWarning])
            .OfType<string>();

    private string? ResetWarning =>
        _reset is null ? null : $"Entities of the kind {kind} go on without a part that JSON does not keep: {_reset}";

    /// <param name="name">The event's name.</param>
    /// <param name="change">What does not fit.</param>
    /// <param name="id">The entity's id.</param>
    /// <param name="seq">The event's sequence number.</param>
    public void Report(string name, string change, string id, long seq)
    {
        if (_changes.TryAdd(name, change) && Log is { } log)
            EventChanged(log, seq, name, kind, id, OneLine.Sanitize(change));
    }

    /// <param name="reset">Names types and members, but no value.</param>
    public void ReportReset(string reset)
    {
        if (Interlocked.CompareExchange(ref _reset, reset, null) is null && Log is { } log)
            PartIsReset(log, kind, reset);
    }

    public void ReportLoss(string id, string loss)
    {
        var warning =
            $"Stored events of the kind {kind} give a state that would lose data in JSON, so reads may be "
            + "wrong, and commands fail. The log names the member (event 2373).";
        if (Interlocked.Exchange(ref _lossWarning, warning) is null && Log is { } log)
            StateLoses(log, kind, id, OneLine.Sanitize(loss));
    }

    public void ReportSize(string id, int bytes)
    {
        var warning =
            $"Stored events of the kind {kind} give a state that is too large in this build, so its reads fail. "
            + "The log names an entity (event 2373).";
        if (Interlocked.Exchange(ref _sizeWarning, warning) is null && Log is { } log)
            StateLoses(log, kind, id, $"It has {bytes} bytes of JSON; the limit is {EntityLimits.StateBytesMax}.");
    }

    [LoggerMessage(
        2374,
        LogLevel.Warning,
        "Entities of the kind {Kind} go on without a part that JSON does not keep: {Reset}"
    )]
    private static partial void PartIsReset(ILogger log, string kind, string reset);

    [LoggerMessage(
        2373,
        LogLevel.Warning,
        "The events of entity {Kind}/{Id} give a state that cannot be stored. {Loss}"
    )]
    private static partial void StateLoses(ILogger log, string kind, string id, string loss);

    [LoggerMessage(
        2371,
        LogLevel.Warning,
        "Event {Seq} ('{Name}') of entity {Kind}/{Id} no longer fits its type: {Change}."
    )]
    private static partial void EventChanged(ILogger log, long seq, string name, string kind, string id, string change);
}

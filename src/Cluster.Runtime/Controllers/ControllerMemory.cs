using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Controllers;

/// <summary>What a host has seen of a controller so far, in elapsed time of its own.</summary>
/// <remarks>Not thread-safe. A host that was frozen meanwhile errs on no side: what it read before still stands, or the store refuses what it does.</remarks>
internal sealed class ControllerMemory(ControllerPlan plan, ControllerTimes times)
{
    private readonly Dictionary<long, TimeSpan> _upSince = [];
    private ControllerRow? _row;
    private ImmutableArray<Incarnation> _succession = [];
    private string _timeline = "";
    private TimeSpan _changedAt;
    private TimeSpan? _freeSince;

    private bool MayBeOld => _row is { Token: > 0 } row && row.Timeline != _timeline;

    /// <summary>Takes in what was just read.</summary>
    /// <param name="row">The controller's row.</param>
    /// <param name="snapshot">The members' rows.</param>
    /// <param name="timeline">Of the database that it was read from.</param>
    /// <param name="now">Elapsed time, taken after the answer had come: earlier, the row could have changed since.</param>
    public void Saw(ControllerRow row, MembershipSnapshot snapshot, string timeline, TimeSpan now)
    {
        // A wish is no sign of life of the holder. Another database may have gone back to a row that stood there long ago.
        if (_row is null || (row.Token, row.Renewal) != (_row.Token, _row.Renewal) || timeline != _timeline)
            (_changedAt, _freeSince) = (now, null);
        (_row, _timeline) = (row, timeline);
        _freeSince = ControllerRule.IsFree(row, now - _changedAt, snapshot, times, MayBeOld) ? _freeSince ?? now : null;
        _succession = plan.Succession(snapshot, row);
        foreach (var gone in _upSince.Keys.Except(_succession.Select(entry => entry.Id)).ToList())
            _upSince.Remove(gone);
        foreach (var incarnation in _succession)
            _upSince.TryAdd(incarnation.Id, now);
    }

    /// <summary>What the rule is asked with. <see cref="Saw"/> comes before.</summary>
    public ControllerSight Sight(long self, bool mayHost, OwnTerm? own, TimeSpan now) =>
        new()
        {
            Row = _row!,
            MayBeOld = MayBeOld,
            Self = self,
            MayHost = mayHost,
            FreeFor = now - _freeSince,
            Own = own,
            Succession =
            [
                .. _succession.Select(row => new HostSight(row.Name, row.Id, now - _upSince[row.Id], plan.TierOf(row))),
            ],
        };
}

using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Controller;

/// <summary>
/// Tracks what this node has observed of one controller: how long its row has been unchanged or free, and how long each
/// candidate host has been up. All times are this node's elapsed time.
/// </summary>
/// <remarks>
/// Not thread-safe. A process pause is harmless: either the row that was read before the pause is still current, or the
/// database rejects the change that is based on it.
/// </remarks>
internal sealed class ControllerTracker(ControllerPlan plan, ControllerTimes times)
{
    private readonly Dictionary<long, TimeSpan> _upSince = [];
    private ControllerRow? _row;
    private ImmutableArray<Incarnation> _succession = [];
    private string _timeline = "";
    private TimeSpan _changedAt;
    private TimeSpan? _freeSince;

    /// <inheritdoc cref="ControllerObservation.MayBeStale" />
    private bool MayBeStale => _row is { Token: > 0 } row && row.Timeline != _timeline;

    /// <summary>Records a row that was just read.</summary>
    /// <param name="row">The controller's row.</param>
    /// <param name="snapshot">The membership snapshot.</param>
    /// <param name="timeline">
    /// The timeline of the database that the row was read from. It changes with a failover.
    /// </param>
    /// <param name="now">
    /// The elapsed time, taken after the read has returned. An earlier time could precede the holder's last renewal,
    /// and the row would then count as free too soon.
    /// </param>
    public void Observe(ControllerRow row, MembershipSnapshot snapshot, string timeline, TimeSpan now)
    {
        // A move request (the column wanted) does not show that the holder is alive, so it does not count as a change.
        // A new timeline does, because a promoted standby may have gone back to a much older row.
        if (_row is null || (row.Token, row.Renewal) != (_row.Token, _row.Renewal) || timeline != _timeline)
        {
            _changedAt = now;
            _freeSince = null;
        }
        _row = row;
        _timeline = timeline;
        var isFree = ControllerRule.IsFree(row, now - _changedAt, snapshot, times, MayBeStale);
        _freeSince = isFree ? _freeSince ?? now : null;
        _succession = plan.Succession(snapshot, row);
        foreach (var departedId in _upSince.Keys.Except(_succession.Select(entry => entry.Id)).ToList())
            _upSince.Remove(departedId);
        foreach (var incarnation in _succession)
            _upSince.TryAdd(incarnation.Id, now);
    }

    /// <summary>Returns the input for <see cref="ControllerRule"/>. Call <see cref="Observe"/> first.</summary>
    public ControllerObservation GetObservation(long self, bool mayHost, OwnTerm? own, TimeSpan now) =>
        new()
        {
            Row = _row!,
            MayBeStale = MayBeStale,
            Self = self,
            MayHost = mayHost,
            FreeFor = now - _freeSince,
            Own = own,
            Succession =
            [
                .. _succession.Select(row => new CandidateHost(
                    row.Name,
                    row.Id,
                    now - _upSince[row.Id],
                    plan.TierOf(row)
                )),
            ],
        };
}

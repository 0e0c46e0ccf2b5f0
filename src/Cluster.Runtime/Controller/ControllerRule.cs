using ActorCluster.Membership;

namespace ActorCluster.Controller;

/// <summary>
/// The pure rules that decide what a node does about a controller, which is work that runs on one node at a time. A
/// term is one such run. All nodes apply the same rules, and the database lets only one of them take the controller's
/// row.
/// </summary>
internal static class ControllerRule
{
    /// <summary>Returns the step that this node takes next.</summary>
    public static ControllerStep Next(ControllerObservation observed, SingletonMode mode, ControllerTimes times)
    {
        var rowNamesSelf = observed.Row.IncarnationId == observed.Self;
        if (observed.Own is { } ownTerm && !(rowNamesSelf && observed.Row.Token == ownTerm.Token))
        {
            // The row no longer names this node's term. No new term starts here until the old work has ended.
            if (!ownTerm.HasEnded)
                return ControllerStep.Lose;
        }
        else if (observed.Own is { } held)
        {
            return NextAsHolder(observed, held, mode, times);
        }
        if (!observed.MayHost)
            return rowNamesSelf ? ControllerStep.Release : ControllerStep.Wait;
        // The row names this node although nothing runs here: this node has taken the row, but the database's reply was
        // lost. So it takes the row again, without waiting for its turn.
        if (rowNamesSelf && !observed.MayBeStale)
            return ControllerStep.Take;
        return observed.FreeFor >= TurnOf(observed, times) ? ControllerStep.Take : ControllerStep.Wait;
    }

    /// <summary>Whether the row proves that no node can still be running the controller.</summary>
    /// <param name="row">The row as last read.</param>
    /// <param name="unchangedFor">How long the row has been unchanged.</param>
    /// <param name="snapshot">The membership snapshot, which shows whether the holder has crashed.</param>
    /// <param name="times">The times after which a row counts as free.</param>
    /// <param name="mayBeStale">See <see cref="ControllerObservation.MayBeStale"/>.</param>
    public static bool IsFree(
        ControllerRow row,
        TimeSpan unchangedFor,
        MembershipSnapshot snapshot,
        ControllerTimes times,
        bool mayBeStale
    )
    {
        if (unchangedFor >= times.FreeAfter)
            return true;
        if (mayBeStale)
            return false;
        if (row.IncarnationId == 0)
            return true;
        // Only a crash counts. A holder that was downed for another reason may still be running, and not know it yet.
        return unchangedFor >= times.FreeAfterCrash
            && snapshot.Find(row.IncarnationId) is { State: IncarnationState.Down } holder
            && DownReasons.IsCrash(holder.DownReason);
    }

    /// <summary>Returns the host that this node should hand the controller to; null if it should keep it.</summary>
    public static CandidateHost? FindPreferredHost(
        ControllerObservation observed,
        SingletonMode mode,
        ControllerTimes times
    )
    {
        if (observed.Own is not { } ownTerm || observed.Succession.IsEmpty)
            return null;
        if (
            observed.Succession[0].Tier
            < observed.Succession.FirstOrDefault(host => host.IncarnationId == observed.Self)?.Tier
        )
            return ownTerm.HeldFor >= times.MinHoldTime ? observed.Succession[0] : null;
        return mode switch
        {
            // The holder must have held the controller for the settling time too, so that an operator's switch to a
            // less preferred node is not undone at once.
            SingletonMode.PreferFirst when observed.IsFailbackAllowed && ownTerm.HeldFor >= times.SettledAfter =>
                observed
                    .Succession.TakeWhile(host => host.IncarnationId != observed.Self)
                    .FirstOrDefault(host => host.UpFor >= times.SettledAfter),
            // Only a host that came up after this node took the controller over counts. Any other host was already
            // passed over at that takeover, for example by an operator's switch.
            SingletonMode.LastOnline
                when observed.Succession[0] is var last
                    && last.IncarnationId != observed.Self
                    && last.UpFor < ownTerm.HeldFor => last,
            _ => null,
        };
    }

    /// <summary>Returns the next step of the node that holds the controller.</summary>
    private static ControllerStep NextAsHolder(
        ControllerObservation observed,
        OwnTerm ownTerm,
        SingletonMode mode,
        ControllerTimes times
    )
    {
        var requestedNode = observed.Row.RequestedNode;
        var canMove =
            requestedNode.Length > 0
            && observed.Succession.Any(host => host.Name == requestedNode && host.IncarnationId != observed.Self);
        if (!observed.MayHost || canMove)
        {
            if (ownTerm.HasEnded)
                return ControllerStep.Release;
            if (!ownTerm.IsStopRequested)
                return ControllerStep.Stop;
        }
        else if (requestedNode.Length > 0)
        {
            return ControllerStep.Stay;
        }
        else if (FindPreferredHost(observed, mode, times) is not null)
        {
            return ControllerStep.Prefer;
        }
        else if (ownTerm is { HasEnded: true, MayRestart: true })
        {
            return ControllerStep.Take; // Restarts the work in a new term, with a new fencing token.
        }
        // The term is also renewed while the work is stopping, so that no other node starts the controller before the
        // work has ended here.
        return ownTerm.SinceRenewal >= times.RenewInterval ? ControllerStep.Renew : ControllerStep.Wait;
    }

    /// <summary>
    /// Returns how long this node leaves a free row to others; null if it may not run the controller. The target of a
    /// move request comes first, whatever the order of succession.
    /// </summary>
    private static TimeSpan? TurnOf(ControllerObservation observed, ControllerTimes times)
    {
        var order = observed
            .Succession.Where(host =>
                !observed.WaitsForItsNode || host.Name == observed.Row.Node || host.Name == observed.Row.RequestedNode
            )
            .OrderByDescending(host => host.Name == observed.Row.RequestedNode)
            .ToList();
        return order.FindIndex(host => host.IncarnationId == observed.Self) switch
        {
            < 0 => null,
            > 0 and var rank when order[0].Name == observed.Row.RequestedNode => times.RequestedHeadStart
                + ((rank - 1) * times.SuccessionDelay),
            var rank => rank * times.SuccessionDelay,
        };
    }
}

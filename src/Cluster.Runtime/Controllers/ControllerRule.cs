using ActorCluster.Controller;
using ActorCluster.Membership;

namespace ActorCluster.Controllers;

/// <summary>What a host does about a controller. Every host goes by the same rule; the store lets only one of them take the row.</summary>
internal static class ControllerRule
{
    public static ControllerStep Next(ControllerSight sight, SingletonMode mode, ControllerTimes times)
    {
        var isMine = sight.Row.IncarnationId == sight.Self;
        if (sight.Own is { } own && !(isMine && sight.Row.Token == own.Token))
        {
            // Nobody begins here before what ran here has ended.
            if (!own.HasEnded)
                return ControllerStep.Lose;
        }
        else if (sight.Own is { } held)
        {
            return Holding(sight, held, mode, times);
        }
        if (!sight.MayHost)
            return isMine ? ControllerStep.Release : ControllerStep.Wait;
        // Mine, and nothing runs: the answer to the taking was lost.
        return (isMine && !sight.MayBeOld) || (RankOf(sight) is { } rank && sight.FreeFor >= rank * times.Patience)
            ? ControllerStep.Take
            : ControllerStep.Wait;
    }

    /// <summary>Whether nobody can run it by this row.</summary>
    /// <param name="row">As it was read last.</param>
    /// <param name="stillFor">For how long it has been so.</param>
    /// <param name="snapshot">What the store says of its holder.</param>
    /// <param name="times">When it counts.</param>
    /// <param name="mayBeOld"><see cref="ControllerSight.MayBeOld"/>.</param>
    public static bool IsFree(
        ControllerRow row,
        TimeSpan stillFor,
        MembershipSnapshot snapshot,
        ControllerTimes times,
        bool mayBeOld
    ) =>
        stillFor >= times.TakenAfter
        || (!mayBeOld && row.IncarnationId == 0)
        // A holder that was downed for another reason may still be running, and not know it yet.
        || (
            !mayBeOld
            && stillFor >= times.DeadAfter
            && snapshot.Find(row.IncarnationId) is { State: IncarnationState.Down } incarnation
            && DownReasons.IsCrash(incarnation.DownReason)
        );

    /// <summary>Where it would be better than here; null for nowhere.</summary>
    public static HostSight? Preferred(ControllerSight sight, SingletonMode mode, ControllerTimes times)
    {
        if (sight.Own is not { } own || sight.Succession.IsEmpty)
            return null;
        if (sight.Succession[0].Tier < sight.Succession.FirstOrDefault(h => h.IncarnationId == sight.Self)?.Tier)
            return own.HeldFor >= times.KnownAfter ? sight.Succession[0] : null;
        return mode switch
        {
            // Whoever was chosen by a switch keeps it for as long.
            SingletonMode.PreferFirst when sight.GivesBack && own.HeldFor >= times.SettledAfter => sight
                .Succession.TakeWhile(h => h.IncarnationId != sight.Self)
                .FirstOrDefault(h => h.UpFor >= times.SettledAfter),
            // One that was there already when this host took over was passed by then.
            SingletonMode.LastOnline
                when sight.Succession[0] is var last && last.IncarnationId != sight.Self && last.UpFor < own.HeldFor =>
                last,
            _ => null,
        };
    }

    private static ControllerStep Holding(ControllerSight sight, OwnTerm own, SingletonMode mode, ControllerTimes times)
    {
        var wanted = sight.Row.Wanted;
        var canGo = wanted.Length > 0 && sight.Succession.Any(h => h.Name == wanted && h.IncarnationId != sight.Self);
        if (!sight.MayHost || canGo)
        {
            if (own.HasEnded)
                return ControllerStep.Release;
            if (!own.IsToldToStop)
                return ControllerStep.Stop;
        }
        else if (wanted.Length > 0)
        {
            return ControllerStep.Stay;
        }
        else if (Preferred(sight, mode, times) is not null)
        {
            return ControllerStep.Prefer;
        }
        else if (own is { HasEnded: true, MayBeginAgain: true })
        {
            return ControllerStep.Take; // A new term, with a number of its own.
        }
        // Also while the work ends, so that nobody else begins before.
        return own.RenewedFor >= times.RenewEvery ? ControllerStep.Renew : ControllerStep.Wait;
    }

    /// <summary>How many are to be let go first; null for whoever may not run it. A host that is wanted is the first, whatever the order.</summary>
    private static int? RankOf(ControllerSight sight)
    {
        var order = sight
            .Succession.Where(h => !sight.WaitsForItsNode || h.Name == sight.Row.Node || h.Name == sight.Row.Wanted)
            .OrderByDescending(h => h.Name == sight.Row.Wanted)
            .Select(h => h.IncarnationId)
            .ToList();
        return order.IndexOf(sight.Self) is >= 0 and var rank ? rank : null;
    }
}

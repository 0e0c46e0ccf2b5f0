using ActorCluster.Controller;
using ActorCluster.Membership;

namespace ActorCluster.Controllers;

/// <summary>What a switch comes to, by what was just read. A term is switched at most once, so whoever asks again finds what became of it.</summary>
internal static class SwitchRule
{
    /// <param name="plan">Who may run it.</param>
    /// <param name="to">Name of the node that is to run it.</param>
    /// <param name="term">That is to end.</param>
    /// <param name="row">The controller's row.</param>
    /// <param name="snapshot">The members' rows.</param>
    /// <param name="isHeard">Whether a member answers.</param>
    /// <returns>How it ended; null where the wish is to be written, or stands there already.</returns>
    public static SwitchResult? Decide(
        ControllerPlan plan,
        string to,
        long term,
        ControllerRow row,
        MembershipSnapshot snapshot,
        Func<Incarnation, bool> isHeard
    )
    {
        var holder = row.IncarnationId == 0 ? "nobody" : row.Node;
        var hosts = plan.Succession(snapshot, row);
        if (row.IncarnationId != 0 && row.Node == to && (row.Token == term || row.Token == term + 1))
            return new SwitchResult(true, row.Token, "");
        if (row.Token != term)
            return Refused($"The term of {plan.Name} is {row.Token}, held by {holder}; {term} is over.");
        if (snapshot.Members.FirstOrDefault(entry => entry.Name == to) is not { } incarnation)
            return Refused($"{to} is no live member; members are {Names(snapshot.Members)}.");
        if (!hosts.Contains(incarnation))
            return Refused($"{to} may not run {plan.Name} now; {(hosts.IsEmpty ? "nobody" : Names(hosts))} may.");
        if (plan.TierOf(incarnation) > plan.TierOf(hosts[0]))
            return Refused(
                $"{plan.Name} would not stay: {(incarnation.FreeBy is null ? $"{hosts[0].Name} is in controller mode" : $"{to} drains, or is a front end")}. Change that first."
            );
        if (!isHeard(incarnation))
            return Refused($"{to} does not answer; nothing was changed.");
        return row.Wanted != to && hosts.Any(h => h.Name == row.Wanted)
            ? Refused($"{plan.Name} is on its way to {row.Wanted}.")
            : null;

        SwitchResult Refused(string reason) => new(false, row.Token, reason);
        static string Names(IEnumerable<Incarnation> incarnations) =>
            string.Join(", ", incarnations.Select(entry => entry.Name));
    }

    /// <summary>What became of a wish that was written; null while nothing has.</summary>
    public static SwitchResult? Outcome(string name, string to, long term, ControllerRow row)
    {
        if (row.Token > term && row.IncarnationId != 0)
            return row.Node == to
                ? new SwitchResult(true, row.Token, "")
                : new SwitchResult(
                    false,
                    row.Token,
                    $"{name} went to {row.Node}: {to} was lost meanwhile, or does not have it."
                );
        return row.Token == term && row.Wanted != to
            ? new SwitchResult(false, row.Token, $"{name} stays with {row.Node}: {to} was lost meanwhile.")
            : null;
    }
}

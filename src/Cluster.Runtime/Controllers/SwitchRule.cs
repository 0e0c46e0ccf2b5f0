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
    /// <param name="roster">The members' rows.</param>
    /// <param name="isHeard">Whether a member answers.</param>
    /// <returns>How it ended; null where the wish is to be written, or stands there already.</returns>
    public static SwitchResult? Decide(ControllerPlan plan, string to, long term, ControllerRow row, Roster roster, Func<Life, bool> isHeard)
    {
        var holder = row.Life == 0 ? "nobody" : row.Node;
        var hosts = plan.Succession(roster, row);
        if (row.Life != 0 && row.Node == to && (row.Token == term || row.Token == term + 1)) return new SwitchResult(true, row.Token, "");
        if (row.Token != term) return Refused($"The term of {plan.Name} is {row.Token}, held by {holder}; {term} is over.");
        if (roster.In.FirstOrDefault(l => l.Name == to) is not { } life) return Refused($"{to} is no live member; members are {Names(roster.In)}.");
        if (!hosts.Contains(life)) return Refused($"{to} may not run {plan.Name} now; {(hosts.IsEmpty ? "nobody" : Names(hosts))} may.");
        if (plan.TierOf(life) > plan.TierOf(hosts[0]))
            return Refused($"{plan.Name} would not stay: {(life.FreeBy is null ? $"{hosts[0].Name} is in controller mode" : $"{to} drains, or is a front end")}. Change that first.");
        if (!isHeard(life)) return Refused($"{to} does not answer; nothing was changed.");
        return row.Wanted != to && hosts.Any(h => h.Name == row.Wanted) ? Refused($"{plan.Name} is on its way to {row.Wanted}.") : null;

        SwitchResult Refused(string reason) => new(false, row.Token, reason);
        static string Names(IEnumerable<Life> lives) => string.Join(", ", lives.Select(l => l.Name));
    }

    /// <summary>What became of a wish that was written; null while nothing has.</summary>
    public static SwitchResult? Outcome(string name, string to, long term, ControllerRow row)
    {
        if (row.Token > term && row.Life != 0) return row.Node == to ? new SwitchResult(true, row.Token, "") : new SwitchResult(false, row.Token, $"{name} went to {row.Node}: {to} was lost meanwhile, or does not have it.");
        return row.Token == term && row.Wanted != to ? new SwitchResult(false, row.Token, $"{name} stays with {row.Node}: {to} was lost meanwhile.") : null;
    }
}

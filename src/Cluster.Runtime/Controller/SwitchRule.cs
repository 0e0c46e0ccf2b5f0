using ActorCluster.Membership;

namespace ActorCluster.Controller;

/// <summary>
/// The pure rules for a switch, which is an operator's request to move a controller to another node. A request names
/// the term (one run on one node) that it ends. A term can end only once, so a retry moves nothing and finds the
/// outcome of the first request.
/// </summary>
internal static class SwitchRule
{
    /// <summary>Decides whether a switch is already done, must be rejected, or may proceed.</summary>
    /// <param name="plan">Which nodes may run the controller.</param>
    /// <param name="to">The name of the target node.</param>
    /// <param name="term">The fencing token of the term to end.</param>
    /// <param name="row">The controller's row.</param>
    /// <param name="snapshot">The membership snapshot.</param>
    /// <param name="isReachable">Whether a member is reachable.</param>
    /// <returns>The final result; null if the move request should be stored, or is stored already.</returns>
    public static SwitchResult? Decide(
        ControllerPlan plan,
        string to,
        long term,
        ControllerRow row,
        MembershipSnapshot snapshot,
        Func<Incarnation, bool> isReachable
    )
    {
        var holder = row.IncarnationId == 0 ? "no node" : row.Node;
        var hosts = plan.Succession(snapshot, row);
        if (row.IncarnationId != 0 && row.Node == to && (row.Token == term || row.Token == term + 1))
            return new SwitchResult(true, row.Token, "");
        if (row.Token != term)
            return Reject($"The term of {plan.Name} is {row.Token}, held by {holder}; {term} is over.");
        if (snapshot.Members.FirstOrDefault(member => member.Name == to) is not { } incarnation)
            return Reject($"{to} is not a live member; members are {Names(snapshot.Members)}.");
        if (!hosts.Contains(incarnation))
            return Reject($"{to} may not run {plan.Name} now; {(hosts.IsEmpty ? "no node" : Names(hosts))} may.");
        if (plan.TierOf(incarnation) > plan.TierOf(hosts[0]))
        {
            var obstacle = incarnation.FreeBy is null
                ? $"{hosts[0].Name} is in controller mode"
                : $"{to} is draining, or is a front end";
            return Reject($"{plan.Name} would move again at once: {obstacle}. Change that first.");
        }
        if (!isReachable(incarnation))
            return Reject($"{to} does not answer; nothing was changed.");
        return row.RequestedNode != to && hosts.Any(h => h.Name == row.RequestedNode)
            ? Reject($"{plan.Name} is already moving to {row.RequestedNode}.")
            : null;

        SwitchResult Reject(string reason) => new(false, row.Token, reason);
        static string Names(IEnumerable<Incarnation> incarnations) =>
            string.Join(", ", incarnations.Select(member => member.Name));
    }

    /// <summary>Returns the result of a stored move request; null while the move is still in progress.</summary>
    public static SwitchResult? Outcome(string name, string to, long term, ControllerRow row)
    {
        if (row.Token > term && row.IncarnationId != 0)
            return row.Node == to
                ? new SwitchResult(true, row.Token, "")
                : new SwitchResult(
                    false,
                    row.Token,
                    $"{name} went to {row.Node}: {to} went down meanwhile, or does not have that controller."
                );
        return row.Token == term && row.RequestedNode != to
            ? new SwitchResult(false, row.Token, $"{name} stays on {row.Node}: {to} went down meanwhile.")
            : null;
    }
}

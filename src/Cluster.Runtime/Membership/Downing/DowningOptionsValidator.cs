using System.Collections.Immutable;
using ActorCluster.Hosting;

namespace ActorCluster.Membership;

/// <summary>Finds settings of <see cref="DowningOptions"/> that are invalid, or cannot work together.</summary>
internal static class DowningOptionsValidator
{
    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(10);

    /// <summary>Returns one line for each error, with its fix.</summary>
    /// <param name="options">The options to check.</param>
    /// <param name="hosts">
    /// The names in <c>Cluster:Hosts</c>. Unless the list is empty, it is taken to name all nodes.
    /// </param>
    public static ImmutableArray<string> Validate(DowningOptions options, ImmutableArray<string> hosts) =>
        [
            .. ValidateStrategy(options, hosts)
                .Concat(ValidateWitnesses(options))
                .Concat(ValidateTimes(options))
                .Select(error => $"Cluster:Downing:{error}"),
        ];

    private static IEnumerable<string> ValidateStrategy(DowningOptions options, ImmutableArray<string> hosts)
    {
        var resolver = DowningRules.FindResolver(options);
        var nodesMax = hosts.IsEmpty ? 1_000 : hosts.Length;
        var range = hosts.IsEmpty
            ? "1 to the number of nodes"
            : $"1 to {nodesMax}, since the nodes are {string.Join(", ", hosts)}";
        if (resolver is null)
        {
            var names = string.Join(", ", DowningRules.Resolvers(options).Select(r => r.Name));
            yield return $"Strategy is '{options.Strategy}'; give one of {names}. "
                + "To use your own, register it as a service.";
        }
        if (options.Minority.ToLowerInvariant() is not ("late" or "stop"))
            yield return $"Minority is '{options.Minority}'; give late or stop.";
        if (options.Role.Any(c => c == ',' || char.IsWhiteSpace(c)))
            yield return $"Role is '{options.Role}'; give one role, or leave it empty.";
        if (resolver is StaticQuorum && (options.QuorumSize < 1 || options.QuorumSize > nodesMax))
            yield return $"QuorumSize is {options.QuorumSize}; give {range}; usually more than half.";
        if (resolver is not KeepReferee)
            yield break;
        var hasReferee = options.Referee.Length > 0;
        var hasWitnesses = !options.WitnessList.IsEmpty;
        if (hasReferee == hasWitnesses)
            yield return $"Referee is '{options.Referee}' with {options.WitnessList.Length} witnesses; "
                + "give the name of a node, or Cluster:Downing:Witnesses, and not both.";
        else if (hasReferee && !hosts.IsEmpty && !hosts.Contains(options.Referee))
            yield return $"Referee is '{options.Referee}', which is not a member; "
                + $"give one of {string.Join(", ", hosts)}.";
        else if (options.Referee.Contains('/', StringComparison.Ordinal))
            yield return $"Referee is '{options.Referee}'; "
                + "give the name of a node, or move this address to Cluster:Downing:Witnesses.";
        if (options.RefereeVoters < 1 || options.RefereeVoters > nodesMax)
            yield return $"RefereeVoters is {options.RefereeVoters}; give {range}.";
    }

    private static IEnumerable<string> ValidateWitnesses(DowningOptions options)
    {
        var witnesses = options.WitnessList;
        foreach (var witness in witnesses)
            if (WitnessAddress.FindError(witness) is { } error)
                yield return $"Witnesses has '{WitnessAddress.Redact(witness)}'; {error}.";
        if (witnesses.Distinct(StringComparer.OrdinalIgnoreCase).Count() < witnesses.Length)
            yield return $"Witnesses is '{string.Join(", ", witnesses.Select(WitnessAddress.Redact))}'; give each once.";
        if (options.WitnessQuorum < 1 || options.WitnessQuorum > Math.Max(1, witnesses.Length))
            yield return $"WitnessQuorum is {options.WitnessQuorum}; "
                + $"give 1 to {Math.Max(1, witnesses.Length)}, the number of Cluster:Downing:Witnesses.";
    }

    private static IEnumerable<string> ValidateTimes(DowningOptions options)
    {
        var pause = options.HeartbeatPause;
        if (pause < TimeSpan.FromSeconds(0.5) || pause > TimeMax / 2)
        {
            yield return $"HeartbeatPause is {pause}; give 00:00:00.5 to {TimeMax / 2}.";
            yield break;
        }
        if (options.Heartbeat < TimeSpan.FromMilliseconds(100) || options.Heartbeat > pause / 2)
            yield return $"Heartbeat is {options.Heartbeat}; "
                + $"give 00:00:00.1 to half of Cluster:Downing:HeartbeatPause ({pause}).";
        if (options.StableAfter < pause || options.StableAfter > TimeMax)
            yield return $"StableAfter is {options.StableAfter}; "
                + $"give at least Cluster:Downing:HeartbeatPause ({pause}), and at most {TimeMax}.";
        if (
            options.SilentAfter < 2 * pause
            || options.SilentAfter < TimeSpan.FromSeconds(4)
            || options.SilentAfter > TimeMax
        )
            yield return $"SilentAfter is {options.SilentAfter}; "
                + $"give at least 00:00:04 and twice Cluster:Downing:HeartbeatPause ({pause}), "
                + $"and at most {TimeMax}.";
    }
}

using System.Collections.Immutable;
using System.Globalization;
using ActorCluster.Downing;
using ActorCluster.Hosting;

namespace ActorCluster.Membership;

/// <summary>By what a node judges a cut.</summary>
/// <param name="Resolver">Says how long a side waits.</param>
/// <param name="Role">Who votes; empty: all.</param>
internal sealed record DowningRules(ISplitBrainResolver Resolver, string Role = "")
{
    public static readonly DowningRules Default = new(new KeepMajority());

    private static readonly TimeSpan SparedFor = TimeSpan.FromSeconds(1.5);

    /// <summary>Who stays where only its link to one other member is cut, and the resolver favours neither; null where nobody does.</summary>
    public Func<Incarnation, bool>? IsSpared { get; init; }

    /// <summary>How many witnesses have answered within a time.</summary>
    public Func<TimeSpan, int> WitnessesSeen { get; init; } = static _ => 0;

    /// <summary>Every resolver of ours, as these options set it.</summary>
    public static ImmutableArray<ISplitBrainResolver> Resolvers(DowningOptions options) =>
    [
        new KeepMajority(options.Minority.Equals("stop", StringComparison.OrdinalIgnoreCase)),
        new StaticQuorum(options.QuorumSize),
        new KeepOldest(options.DownIfAlone, options.Strict),
        new KeepReferee(options.Referee, options.RefereeVoters, options.WitnessQuorum, options.Strict),
        new LeaseMajority(),
        new DownAll(),
    ];

    /// <summary>The one that they name, however it is spelled; null for none.</summary>
    public static ISplitBrainResolver? Named(DowningOptions options) =>
        Resolvers(options).FirstOrDefault(r => Letters(r.Name).Equals(Letters(options.Strategy), StringComparison.OrdinalIgnoreCase));

    /// <param name="options">Without faults.</param>
    /// <param name="own">The program's resolver, which comes before that of the options.</param>
    public static DowningRules Of(DowningOptions options, ISplitBrainResolver? own = null) => new(own is null ? Named(options)! : new ApplicationResolver(own), options.Role);

    /// <summary>What all nodes must agree on, or each side might stop for the other.</summary>
    public SharedSettings Shared(DowningOptions options)
    {
        (string Key, object Value)[] values =
        [
            ("Strategy", Resolver.Name), ("Minority", options.Minority.ToLowerInvariant()), ("Role", Role), ("QuorumSize", options.QuorumSize), ("Strict", options.Strict),
            ("DownIfAlone", options.DownIfAlone), ("Referee", options.Referee), ("RefereeVoters", options.RefereeVoters), ("WitnessQuorum", options.WitnessQuorum),
        ];
        return new(values.ToImmutableSortedDictionary(v => $"Cluster:Downing:{v.Key}", v => Convert.ToString(v.Value, CultureInfo.InvariantCulture)!.Replace(';', ',')));
    }

    /// <inheritdoc cref="ISplitBrainResolver.Wait" />
    public TimeSpan? Wait(IReadOnlyList<Incarnation> members, Func<Incarnation, bool> isReachable, TimeSpan partitionedFor)
    {
        if (members.All(isReachable)) return Side.First; // Who is missed has not entered, and is no rival.
        var allVote = !members.Any(m => m.Has(Role));
        var wait = Resolver.Wait(new Side([.. members.Select(m => new SideMember(m.Name, isReachable(m), allVote || m.Has(Role), m.Zone))], WitnessesSeen(partitionedFor)));
        if (IsSpared is null || members.Count < 3) return wait;
        // All later sides move too, or one with several bad links would come before those who spare it.
        return wait == Side.First && !members.Any(m => !isReachable(m) && IsSpared(m)) ? wait : wait + SparedFor;
    }

    private static string Letters(string name) => string.Concat(name.Where(char.IsLetterOrDigit));
}

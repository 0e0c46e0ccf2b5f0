using System.Collections.Immutable;
using System.Globalization;
using ActorCluster.Downing;
using ActorCluster.Hosting;

namespace ActorCluster.Membership;

/// <summary>The rules by which a node resolves a network partition.</summary>
/// <param name="Resolver">
/// Determines how long a side of the partition waits before it downs the nodes that it cannot reach. The first side to
/// do so survives.
/// </param>
/// <param name="Role">The role of the voters; empty if all members vote.</param>
internal sealed record DowningRules(ISplitBrainResolver Resolver, string Role = "")
{
    public static readonly DowningRules Default = new(new KeepMajority());

    /// <summary>The additional wait of a side that would down the spared member; see <see cref="IsSpared"/>.</summary>
    private static readonly TimeSpan SparedFor = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// Selects the <i>spared</i> member, which breaks a tie. If only the link between two members fails, the resolver
    /// may give both of them no wait. If one of the two is the spared member, the other waits longer, so the spared one
    /// survives. Null for no preference.
    /// </summary>
    public Func<Incarnation, bool>? IsSpared { get; init; }

    /// <summary>Returns how many witnesses have responded within the given time before now.</summary>
    public Func<TimeSpan, int> WitnessesSeen { get; init; } = static _ => 0;

    /// <summary>All built-in resolvers, configured by the options.</summary>
    public static ImmutableArray<ISplitBrainResolver> Resolvers(DowningOptions options) =>
        [
            new KeepMajority(options.Minority.Equals("stop", StringComparison.OrdinalIgnoreCase)),
            new StaticQuorum(options.QuorumSize),
            new KeepOldest(options.DownIfAlone, options.Strict),
            new KeepReferee(options.Referee, options.RefereeVoters, options.WitnessQuorum, options.Strict),
            new LeaseMajority(),
            new DownAll(),
        ];

    /// <summary>The resolver that the options name, ignoring case and punctuation; null if there is none.</summary>
    public static ISplitBrainResolver? FindResolver(DowningOptions options) =>
        Resolvers(options)
            .FirstOrDefault(r =>
                LettersAndDigitsOf(r.Name)
                    .Equals(LettersAndDigitsOf(options.Strategy), StringComparison.OrdinalIgnoreCase)
            );

    /// <param name="options">Validated options.</param>
    /// <param name="custom">The application's resolver, which takes precedence over the options.</param>
    public static DowningRules Create(DowningOptions options, ISplitBrainResolver? custom = null) =>
        new(custom is null ? FindResolver(options)! : new ApplicationResolver(custom), options.Role);

    /// <summary>
    /// Returns the settings that all nodes must agree on. If they differed, each side of a network partition might
    /// conclude that the other should survive, and both would stop.
    /// </summary>
    public SharedSettings ToSharedSettings(DowningOptions options)
    {
        (string Key, object Value)[] values =
        [
            ("Strategy", Resolver.Name),
            ("Minority", options.Minority.ToLowerInvariant()),
            ("Role", Role),
            ("QuorumSize", options.QuorumSize),
            ("Strict", options.Strict),
            ("DownIfAlone", options.DownIfAlone),
            ("Referee", options.Referee),
            ("RefereeVoters", options.RefereeVoters),
            ("WitnessQuorum", options.WitnessQuorum),
        ];
        return new(
            values.ToImmutableSortedDictionary(
                v => $"Cluster:Downing:{v.Key}",
                v => Convert.ToString(v.Value, CultureInfo.InvariantCulture)!.Replace(';', ',')
            )
        );
    }

    /// <inheritdoc cref="ISplitBrainResolver.Wait" />
    public TimeSpan? Wait(
        IReadOnlyList<Incarnation> members,
        Func<Incarnation, bool> isReachable,
        TimeSpan partitionedFor
    )
    {
        // All members are reachable, so the unreachable node is still joining. It cannot down any member, so there is
        // no other side to wait for.
        if (members.All(isReachable))
            return Side.First;
        var allVote = !members.Any(m => m.Has(Role));
        var wait = Resolver.Wait(
            new Side(
                [.. members.Select(m => new SideMember(m.Name, isReachable(m), allVote || m.Has(Role), m.Zone))],
                WitnessesSeen(partitionedFor)
            )
        );
        if (IsSpared is null || members.Count < 3)
            return wait;
        var wouldDownSpared = wait == Side.First && members.Any(m => !isReachable(m) && IsSpared(m));
        // A side that would down the spared member waits longer, by SparedFor. Every side that has a wait anyway gets
        // the same extra delay, to keep the order. Otherwise a spared member that has lost several links, and so should
        // lose, could down the others while they are still waiting out their extra delay.
        return wait == Side.First && !wouldDownSpared ? wait : wait + SparedFor;
    }

    private static string LettersAndDigitsOf(string name) => string.Concat(name.Where(char.IsLetterOrDigit));
}

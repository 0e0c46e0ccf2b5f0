using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Hosting;
using Values = System.Collections.Immutable.ImmutableSortedDictionary<string, string>;

namespace ActorCluster.Membership;

/// <summary>
/// One version of the settings that all nodes share (<see cref="LiveOptions"/>). It has two layers: the values that
/// operators have set override the values from the nodes' configurations.
/// </summary>
internal sealed class LiveSettings
{
    /// <summary>An empty set of values, with case-insensitive keys.</summary>
    public static readonly Values None = Values.Empty.WithComparers(StringComparer.OrdinalIgnoreCase);

    /// <summary>The initial version, in which no value is set.</summary>
    public static readonly LiveSettings First = new(1, "", None, None);

    private const int KeysMax = 2_000;

    public LiveSettings(long version, string cluster, Values configured, Values overrides)
    {
        Version = version;
        Cluster = cluster;
        Configured = configured;
        Overrides = overrides;
        Errors = [.. ClusterOptionsBinder.Bind(Options, configured.SetItems(overrides)), .. Options.Validate()];
        // A newer release may allow values that this one does not. A running node then continues with the defaults.
        if (Options.Jobs.Validate().Any())
            Options.Jobs = new();
        if (Options.Failover.Validate().Any())
            Options.Failover = new();
    }

    public long Version { get; }

    /// <summary>The id of the cluster whose nodes have supplied <see cref="Configured"/>.</summary>
    public string Cluster { get; }

    /// <summary>
    /// The values from the nodes' configurations. The last node that has joined with a value for a key supplies it. A
    /// value is discarded when a node joins, and no running node's configuration has its key.
    /// </summary>
    public Values Configured { get; }

    /// <summary>The values that operators have set. They stay until an operator resets them.</summary>
    public Values Overrides { get; }

    /// <summary>The effective settings. Callers must not modify them.</summary>
    public LiveOptions Options { get; } = new();

    /// <summary>One line for each value that is invalid in this release.</summary>
    public ImmutableArray<string> Errors { get; }

    /// <summary>Returns the capabilities by which a node announces the keys that its configuration sets.</summary>
    public static IEnumerable<string> EntriesFor(LiveOptions own) =>
        NonDefaultValues(own).Keys.Where(key => !IsMode(key)).Select(EntryFor);

    /// <summary>
    /// Returns the settings with the configuration of a node that has just joined; this instance if nothing changes.
    /// </summary>
    /// <param name="cluster">The cluster's id.</param>
    /// <param name="node">The node's name.</param>
    /// <param name="own">Its configuration.</param>
    /// <param name="isAnnounced">Whether another running node has an entry of <see cref="EntriesFor"/>.</param>
    public LiveSettings WithJoinedNode(string cluster, string node, LiveOptions own, Func<string, bool> isAnnounced)
    {
        // A mode stays while its node is away, and only that node's configuration decides it.
        var earlier = (cluster == Cluster ? Configured.Remove(LiveOptions.ModeKey(node)) : None).Where(value =>
            IsMode(value.Key) || isAnnounced(EntryFor(value.Key))
        );
        var configured = None.SetItems(earlier).SetItems(NonDefaultValues(own));
        var isSame = configured.SequenceEqual(Configured);
        if (!isSame)
            return new(Version + 1, cluster, configured, Overrides);
        if (cluster == Cluster || configured.IsEmpty)
            return this;
        // Equal values under a new cluster id are stored without a new version.
        return new(Version, cluster, configured, Overrides);
    }

    /// <summary>
    /// Applies an operator's changes. A null value removes the key from <see cref="Overrides"/>, or, if it is not
    /// there, from <see cref="Configured"/>.
    /// </summary>
    /// <exception cref="ArgumentException">A change is invalid; the message says why.</exception>
    public LiveSettings WithChanges(IEnumerable<KeyValuePair<string, string?>> changes)
    {
        var overrides = Overrides;
        var configured = Configured;
        foreach (var (typedKey, value) in changes)
        {
            var key = NormalizeKey(typedKey);
            if (value is null)
            {
                if (overrides.ContainsKey(key))
                    overrides = overrides.Remove(key);
                else if (configured.ContainsKey(key))
                    configured = configured.Remove(key);
                else
                    throw new ArgumentException($"{key} is not set, so it cannot be reset.");
                continue;
            }
            var withOnlyThisValue = new LiveSettings(0, "", None, None.Add(key, value));
            if (!withOnlyThisValue.Errors.IsEmpty)
                throw new ArgumentException(string.Join(' ', withOnlyThisValue.Errors));
            var parsed = OptionValues
                .Flatten(withOnlyThisValue.Options)
                .FirstOrDefault(v => v.Key.Equals(key, StringComparison.OrdinalIgnoreCase));
            overrides = overrides.SetItem(
                parsed.Key ?? throw new ArgumentException($"{key} is unknown, or cannot be changed while nodes run."),
                parsed.Value
            );
        }
        if (overrides.Count > KeysMax)
            throw new ArgumentException($"{KeysMax} values are set, which is the maximum; reset some.");
        return overrides.SequenceEqual(Overrides) && configured == Configured
            ? this
            : new(Version + 1, Cluster, configured, overrides);
    }

    /// <summary>Whether an operator or a node's configuration has set the key.</summary>
    public bool IsSet(string typedKey) =>
        Overrides.ContainsKey(NormalizeKey(typedKey)) || Configured.ContainsKey(NormalizeKey(typedKey));

    /// <summary>Returns why a node of this release must not join with these settings; null if it may.</summary>
    /// <param name="hasMembers">
    /// Whether the cluster has members. If it has none, only the operators' values are checked.
    /// </param>
    public string? RejectionReason(bool hasMembers)
    {
        if (Errors.IsEmpty)
            return null;
        var errors = hasMembers ? Errors : new LiveSettings(Version, "", None, Overrides).Errors;
        return errors.IsEmpty
            ? null
            : $"This node cannot apply the cluster's settings, version {Version}: "
                + $"{string.Join(' ', errors)} Start the release that wrote them, or reset each of these keys with: "
                + "actorcluster settings reset KEY";
    }

    /// <summary>Returns the settings in which a node's configuration differs from the effective values.</summary>
    public ImmutableArray<SettingDifferenceLine> DifferencesTo(LiveOptions own)
    {
        var effective = None.SetItems(OptionValues.Flatten(Options));
        // Also compare the keys that this node leaves at their default but another node has configured.
        var ownValues = NonDefaultValues(own)
            .SetItems(OptionValues.Flatten(own).Where(v => Configured.ContainsKey(v.Key)));
        return
        [
            .. ownValues
                .Select(v => new SettingDifferenceLine(v.Key, v.Value, effective.GetValueOrDefault(v.Key, "")))
                .Where(d => d.Here != d.Cluster),
        ];
    }

    private static string EntryFor(string key) => $"actorcluster:setting:{key}";

    private static bool IsMode(string key) => key.StartsWith(LiveOptions.ModeKey(""), StringComparison.Ordinal);

    private static Values NonDefaultValues(LiveOptions own) =>
        None.SetItems(OptionValues.Flatten(own).Except(OptionValues.Flatten(new LiveOptions())));

    /// <summary>
    /// Returns the full key for one that an operator has typed, perhaps with <c>__</c> or without <c>Cluster:</c>.
    /// </summary>
    private static string NormalizeKey(string typedKey)
    {
        var key = typedKey.Trim().Replace("__", ":", StringComparison.Ordinal);
        return key.StartsWith("Cluster:", StringComparison.OrdinalIgnoreCase) ? key : $"Cluster:{key}";
    }
}

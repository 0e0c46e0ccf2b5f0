using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Hosting;
using Values = System.Collections.Immutable.ImmutableSortedDictionary<string, string>;

namespace ActorCluster.Membership;

/// <summary>One version of what all nodes share. What operators have set lies over what nodes have brought along.</summary>
internal sealed class LiveSettings
{
    public static readonly Values None = Values.Empty.WithComparers(StringComparer.OrdinalIgnoreCase);
    public static readonly LiveSettings First = new(1, "", None, None);

    private const int KeysMax = 2_000;

    public LiveSettings(long version, string cluster, Values configured, Values set)
    {
        (Version, Cluster, Configured, Set) = (version, cluster, configured, set);
        Faults = [.. ClusterOptionsBinder.Bind(Options, configured.SetItems(set)), .. Options.Faults()];
        // A newer release may allow more. A node that runs already goes on, with what it can do.
        if (Options.Jobs.Faults().Any())
            Options.Jobs = new();
        if (Options.Failover.Faults().Any())
            Options.Failover = new();
    }

    public long Version { get; }

    /// <summary>Id of the cluster whose nodes brought <see cref="Configured"/>.</summary>
    public string Cluster { get; }

    /// <summary>From the configuration of the first node that had a value; forgotten when all nodes have ended.</summary>
    public Values Configured { get; }

    /// <summary>By operators; stays until they take it back.</summary>
    public Values Set { get; }

    /// <summary>What counts. Nobody changes it.</summary>
    public LiveOptions Options { get; } = new();

    /// <summary>What this release cannot obey.</summary>
    public ImmutableArray<string> Faults { get; }

    /// <summary>With what a node brings along that has just come in.</summary>
    public LiveSettings Joined(string cluster, string node, LiveOptions own)
    {
        var configured = Said(own).SetItems(cluster == Cluster ? Configured.Remove(LiveOptions.ModeKey(node)) : None);
        var isSame = configured.SequenceEqual(Configured);
        return isSame && (cluster == Cluster || configured.IsEmpty)
            ? this
            : new(isSame ? Version : Version + 1, cluster, configured, Set);
    }

    /// <summary>
    /// Applies an operator's changes. Null removes the operator's value, or else the one that a node has supplied.
    /// </summary>
    /// <exception cref="ArgumentException">It cannot be; says why.</exception>
    public LiveSettings Changed(IEnumerable<KeyValuePair<string, string?>> changes)
    {
        var (set, configured) = (Set, Configured);
        foreach (var (typed, value) in changes)
        {
            var key = KeyOf(typed);
            if (value is null)
            {
                if (set.ContainsKey(key))
                    set = set.Remove(key);
                else
                    configured = configured.ContainsKey(key)
                        ? configured.Remove(key)
                        : throw new ArgumentException($"Nobody has set {key}, so there is nothing to take back.");
                continue;
            }
            var alone = new LiveSettings(0, "", None, None.Add(key, value));
            if (!alone.Faults.IsEmpty)
                throw new ArgumentException(string.Join(' ', alone.Faults));
            var read = OptionValues
                .Of(alone.Options)
                .FirstOrDefault(v => v.Key.Equals(key, StringComparison.OrdinalIgnoreCase));
            if (int.TryParse(value, out var days) && read.Value == $"{days}.00:00:00")
                throw new ArgumentException(
                    $"{read.Key} is '{value}', which would be days; give a unit, such as 30s or 30m."
                );
            set = set.SetItem(
                read.Key ?? throw new ArgumentException($"{key} is none of the settings that change while nodes run."),
                read.Value
            );
        }
        if (set.Count > KeysMax)
            throw new ArgumentException($"{KeysMax} values are set, as many as are kept; take some back.");
        return set.SequenceEqual(Set) && configured == Configured ? this : new(Version + 1, Cluster, configured, set);
    }

    /// <summary>By an operator or a node.</summary>
    public bool IsSet(string typed) => Set.ContainsKey(KeyOf(typed)) || Configured.ContainsKey(KeyOf(typed));

    /// <summary>Why a node of this release may not come in; null where it may.</summary>
    /// <param name="isAnybodyIn">Else nothing counts that others brought along.</param>
    public string? Refusal(bool isAnybodyIn) =>
        !Faults.IsEmpty && (isAnybodyIn ? this : new(Version, "", None, Set)).Faults is { IsEmpty: false } faults
            ? $"This node cannot obey the cluster's settings, version {Version}: {string.Join(' ', faults)} Start the release that wrote them, or: actorcluster settings reset KEY"
            : null;

    /// <summary>Where a node's configuration says something that does not count.</summary>
    public ImmutableArray<SettingDifferenceLine> DifferencesTo(LiveOptions own)
    {
        var counts = None.SetItems(OptionValues.Of(Options));
        var said = Said(own).SetItems(OptionValues.Of(own).Where(v => Configured.ContainsKey(v.Key))); // A default too, where another node has overruled it.
        return
        [
            .. said.Select(v => new SettingDifferenceLine(v.Key, v.Value, counts.GetValueOrDefault(v.Key, "")))
                .Where(d => d.Here != d.Cluster),
        ];
    }

    private static Values Said(LiveOptions own) =>
        None.SetItems(OptionValues.Of(own).Except(OptionValues.Of(new LiveOptions())));

    private static string KeyOf(string typed) =>
        typed.Trim().Replace("__", ":", StringComparison.Ordinal) is var key
        && key.StartsWith("Cluster:", StringComparison.OrdinalIgnoreCase)
            ? key
            : $"Cluster:{key}";
}

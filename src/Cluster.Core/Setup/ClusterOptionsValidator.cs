using System.Collections.Immutable;
using System.Net;
using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Media;
using ActorCluster.Membership;
using ActorCluster.Placement;

namespace ActorCluster.Hosting;

/// <summary>Looks at all settings and names key, value and fix of each invalid one.</summary>
internal static class ClusterOptionsValidator
{
    /// <summary>For a node of <c>WithClusterNode</c>.</summary>
    public static ImmutableArray<string> Faults(ClusterOptions options) =>
        [
            .. options.ForRuntime().Faults(),
            .. Link(options.Node),
            .. Secret(options),
            .. DowningOptionsValidator.Faults(options.Downing, options.HostList),
            .. OfFeatures(options),
        ];

    /// <summary>For a node in the application's own cluster, whose runtime has checked its part. It needs no secret.</summary>
    public static ImmutableArray<string> FaultsInExistingCluster(ClusterOptions options) =>
        [
            .. options.Secrets.IsEmpty ? [] : Secret(options),
            .. OfFeatures(options),
            .. OptionValues.Of(options.Import).SequenceEqual(OptionValues.Of(new ImportOptions()))
                ? (string[])[]
                : ["Cluster:Import describes a cluster of its own, and needs WithClusterNode. Remove it."],
        ];

    private static IEnumerable<string> OfFeatures(ClusterOptions options) =>
        [
            .. Announcement(options),
            .. Cluster(options),
            .. Duties(options),
            .. Bounds(options),
            .. MediaOptionsValidator.Faults(options.Media),
        ];

    private static IEnumerable<string> Announcement(ClusterOptions options)
    {
        var node = options.Node;
        // Where clients are sent to its LAN address they are in that network, and so its media reach them.
        var servesLan =
            node.IsListed
            && Uri.TryCreate(node.Clients, UriKind.Absolute, out var url)
            && (LanAddress.Is(url.IdnHost) || url.HostNameType == UriHostNameType.Dns);
        if (
            node.DisableLan
            && !servesLan
            && options.Media.IsOn
            && (options.Media.PublicAddress.Length == 0 || LanAddress.Is(options.Media.PublicAddress))
        )
            yield return $"Cluster:Media:PublicAddress is '{options.Media.PublicAddress}', so media would announce a LAN address; give a public one, or set Cluster:Node:DisableLan to false.";
    }

    private static IEnumerable<string> Link(NodeOptions node)
    {
        if (!NodeLink.TryParse(node.Link, out var link))
            yield return $"Cluster:Node:Link is '{node.Link}'; give host:port, for example 10.0.0.1:8091.";
        else if (
            IPAddress.TryParse(link.Host, out var bound)
            && (bound.Equals(IPAddress.Any) || bound.Equals(IPAddress.IPv6Any))
        )
            yield return $"Cluster:Node:Link is '{node.Link}'; other nodes dial this address, so give one that reaches this machine, for example 10.0.0.1:8091.";
        if (
            node.Bind.Length > 0
            && (!NodeLink.TryParse(node.Bind, out var listening) || (listening.Port == 0 && link.Port > 0))
        )
            yield return $"Cluster:Node:Bind is '{node.Bind}'; give the host and port to which Cluster:Node:Link leads, for example 0.0.0.0:8091.";
    }

    private static IEnumerable<string> Cluster(ClusterOptions options)
    {
        foreach (var origin in options.OriginList.Where(o => !NodeOptions.IsWebUrl(o)))
            yield return $"Cluster:Origins has '{origin}'; give http or https origins, for example https://chat.example.com.";
        if (string.IsNullOrWhiteSpace(options.Data))
            yield return "Cluster:Data is empty; give a folder on a local file system, for example data.";
        foreach (var fault in options.Backup.Faults(TimeProvider.System.GetUtcNow()))
            yield return fault;
        if (PlacementRules.PolicyOf(options.Placement.Policy) is null)
            yield return $"Cluster:Placement:Policy is '{options.Placement.Policy}'; give {string.Join(" or ", PlacementRules.Policies.Select(p => p.Name))}. One of your own is a service of the program.";
        if (ZoneLinks.Parse(options.Placement.Links) is null)
            yield return $"Cluster:Placement:Links is '{options.Placement.Links}'; give zones and Mbit/s, for example berlin/paris=100, berlin/rome=50.";
    }

    private static IEnumerable<string> Secret(ClusterOptions options)
    {
        if (options.Secrets.Length is < 1 or > 2)
            yield return $"Cluster:Secret has {options.Secrets.Length} values; give one, or two separated by a comma while rotating. Any long random text, the same on every node.";
        else if (options.Secrets.Any(s => s.Length < 8))
            yield return "Cluster:Secret is shorter than 8 characters; give a long random text, for example the output of: openssl rand -hex 32";
    }

    private static IEnumerable<string> Duties(ClusterOptions options) =>
        [
            .. options.Files.Faults(),
            .. options.Hooks.Faults(),
            .. options.Notify.Faults(),
            .. options.Webhooks.SelectMany(w => w.Value.Faults(w.Key, options.Secrets)),
            .. options.Schedules.SelectMany(s => s.Value.Faults(s.Key)),
            .. options.Checkers.SelectMany(c => c.Value.Faults(c.Key)),
            .. options
                .Secrets.Intersect(CommaList.Split(options.Notify.Webhook.Secret))
                .Select(_ =>
                    "Cluster:Notify:Webhook:Secret is the cluster's secret, and the receiver would have that; give another one."
                ),
        ];

    private static IEnumerable<string> Bounds(ClusterOptions options)
    {
        var (limits, retention) = (options.Limits, options.Retention);
        if (limits.PassivateAfter < TimeSpan.FromSeconds(1) || limits.PassivateAfter > TimeSpan.FromDays(1))
            yield return $"Cluster:Limits:PassivateAfter is {limits.PassivateAfter}; give 1 s to 1 day.";
        if (limits.AskTimeout < TimeSpan.FromMilliseconds(10) || limits.AskTimeout > TimeSpan.FromMinutes(5))
            yield return $"Cluster:Limits:AskTimeout is {limits.AskTimeout}; give 10 ms to 5 min.";
        (string, TimeSpan)[] timeouts =
        [
            ("FilterTimeout", limits.FilterTimeout),
            ("DirectoryTimeout", limits.DirectoryTimeout),
            ("PolicyTimeout", limits.PolicyTimeout),
        ];
        foreach (var (name, time) in timeouts)
            if (time < TimeSpan.FromMilliseconds(10) || time > TimeSpan.FromMinutes(1))
                yield return $"Cluster:Limits:{name} is {time}; give 10 ms to 1 min.";
        if (limits.Connections is < 1 or > 1_000_000)
            yield return $"Cluster:Limits:Connections is {limits.Connections}; give 1 to 1,000,000.";
        foreach (
            var (name, messages) in ((string, int)[])
                [(nameof(limits.UserMessages), limits.UserMessages), (nameof(limits.RoomMessages), limits.RoomMessages)]
        )
            if (messages is < 0 or > 1_000_000)
                yield return $"Cluster:Limits:{name} is {messages}; give 1 to 1,000,000 a minute, or 0 for no limit.";
        if (
            retention.JournalAge != TimeSpan.Zero
            && (retention.JournalAge < TimeSpan.FromDays(2) || retention.JournalAge > TimeSpan.FromDays(36500))
        )
            yield return $"Cluster:Retention:JournalAge is {retention.JournalAge}; give 2 to 36,500 days, for example 365.00:00:00, or 0 to keep history of any age.";
        if (retention.JournalRows is not (0 or (>= 10_000 and <= 1_000_000_000_000)))
            yield return $"Cluster:Retention:JournalRows is {retention.JournalRows}; give 10,000 or more, or 0 to keep any number.";
    }
}

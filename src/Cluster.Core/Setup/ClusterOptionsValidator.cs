using System.Collections.Immutable;
using System.Net;
using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Media;
using ActorCluster.Membership;
using ActorCluster.Placement;

namespace ActorCluster.Hosting;

/// <summary>Validates all settings. Each error message names the key, the invalid value and the fix.</summary>
internal static class ClusterOptionsValidator
{
    /// <summary>Returns the errors in the settings of a node that was added by <c>WithClusterNode</c>.</summary>
    public static ImmutableArray<string> Validate(ClusterOptions options) =>
        [
            .. options.ForRuntime().Validate(),
            .. ValidateLink(options.Node),
            .. ValidateSecret(options),
            .. DowningOptionsValidator.Validate(options.Downing, options.HostList),
            .. ValidateFeatures(options),
        ];

    /// <summary>
    /// Returns the errors in the settings of a node in the application's own Akka cluster. The runtime has already
    /// validated its part, and a secret is optional.
    /// </summary>
    public static ImmutableArray<string> ValidateForExistingCluster(ClusterOptions options) =>
        [
            .. options.Secrets.IsEmpty ? [] : ValidateSecret(options),
            .. ValidateFeatures(options),
            .. OptionValues.Flatten(options.Import).SequenceEqual(OptionValues.Flatten(new ImportOptions()))
                ? (string[])[]
                : ["Cluster:Import needs WithClusterNode, and cannot be used in an existing Akka cluster. Remove it."],
        ];

    private static IEnumerable<string> ValidateFeatures(ClusterOptions options) =>
        [
            .. ValidateMediaAddress(options),
            .. ValidateGeneralSettings(options),
            .. ValidateOperations(options),
            .. ValidateLimits(options),
            .. MediaOptionsValidator.FindErrors(options.Media),
        ];

    private static IEnumerable<string> ValidateMediaAddress(ClusterOptions options)
    {
        var node = options.Node;
        // DisableLan normally requires a public media address. The exception is a node whose client URL came from an
        // imported host list (IsListed) and is a LAN address or a host name. Its clients are taken to be in the LAN,
        // where they can reach a LAN media address too.
        var servesLan =
            node.IsListed
            && Uri.TryCreate(node.Clients, UriKind.Absolute, out var url)
            && (LanAddress.IsLocal(url.IdnHost) || url.HostNameType == UriHostNameType.Dns);
        var needsPublicAddress = node.DisableLan && !servesLan && options.Media.IsOn;
        if (
            needsPublicAddress
            && (options.Media.PublicAddress.Length == 0 || LanAddress.IsLocal(options.Media.PublicAddress))
        )
            yield return $"Cluster:Media:PublicAddress is '{options.Media.PublicAddress}', "
                + "so media would announce a LAN address; give a public one, or set Cluster:Node:DisableLan to false.";
    }

    private static IEnumerable<string> ValidateLink(NodeOptions node)
    {
        var (form, example) =
            node.LinkHost.Length > 0
                ? ("the host and the port separately", "10.0.0.1 and 8091")
                : ("host:port", "10.0.0.1:8091");
        if (!NodeLink.TryParse(node.Link, out var link))
            yield return $"Cluster:Node:{node.LinkKey} is '{node.Link}'; give {form}, for example {example}.";
        else if (
            IPAddress.TryParse(link.Host, out var bound)
            && (bound.Equals(IPAddress.Any) || bound.Equals(IPAddress.IPv6Any))
        )
            yield return $"Cluster:Node:{node.LinkKey} is '{node.Link}'; other nodes dial this address, "
                + $"so give one that reaches this machine, for example {example}.";
        if (
            node.Bind.Length > 0
            && (!NodeLink.TryParse(node.Bind, out var listening) || (listening.Port == 0 && link.Port > 0))
        )
            yield return $"Cluster:Node:Bind is '{node.Bind}'; "
                + "give the local host and port that Cluster:Node:Link is forwarded to, for example 0.0.0.0:8091.";
    }

    private static IEnumerable<string> ValidateGeneralSettings(ClusterOptions options)
    {
        foreach (var origin in options.OriginList.Where(o => !NodeOptions.IsWebUrl(o)))
            yield return $"Cluster:Origins has '{origin}'; "
                + "give http or https origins, for example https://chat.example.com.";
        if (options.PublicUrl.Length > 0 && options.PublicUri is null)
            yield return $"Cluster:PublicUrl is '{options.PublicUrl.Split('@')[^1]}'; "
                + "give one http or https URL without a user or a query, and with a path in ASCII, "
                + "for example https://example.com/chat.";
        if (string.IsNullOrWhiteSpace(options.Data))
            yield return "Cluster:Data is empty; give a folder on a local file system, for example data.";
        foreach (var error in options.Backup.Validate(TimeProvider.System.GetUtcNow()))
            yield return error;
        if (PlacementRules.PolicyOf(options.Placement.Policy) is null)
            yield return $"Cluster:Placement:Policy is '{options.Placement.Policy}'; "
                + $"give {string.Join(" or ", PlacementRules.Policies.Select(policy => policy.Name))}. "
                + "To use a policy of your own, register it as a service.";
        if (ZoneLinks.Parse(options.Placement.Links) is null)
            yield return $"Cluster:Placement:Links is '{options.Placement.Links}'; "
                + "give zones and Mbit/s, for example berlin/paris=100, berlin/rome=50.";
    }

    private static IEnumerable<string> ValidateSecret(ClusterOptions options)
    {
        if (options.Secrets.IsEmpty)
            yield return "Cluster:Secret is not set; give the same long random text on every node.";
        else if (options.Secrets.Length > 2)
            yield return $"Cluster:Secret has {options.Secrets.Length} values; "
                + "give one, or two separated by a comma while rotating. Any long random text, the same on every node.";
        else if (options.Secrets.Any(s => s.Length < 8))
            yield return "Cluster:Secret is shorter than 8 characters; "
                + "give a long random text, for example the output of: openssl rand -hex 32";
    }

    private static IEnumerable<string> ValidateOperations(ClusterOptions options) =>
        [
            .. options.Files.Validate(),
            .. options.Hooks.Validate(),
            .. options.Notify.Validate(),
            .. options.Inbox.Validate(),
            .. options.Webhooks.SelectMany(w => w.Value.Validate(w.Key, options.Secrets)),
            .. options.JobKinds.SelectMany(kind => kind.Value.Validate(kind.Key)),
            .. options.Schedules.SelectMany(s => s.Value.Validate(s.Key)),
            .. options.Checkers.SelectMany(c => c.Value.Validate(c.Key)),
            .. options
                .Secrets.Intersect(CommaList.Split(options.Notify.Webhook.Secret))
                .Select(_ =>
                    "Cluster:Notify:Webhook:Secret is the cluster's secret, which the receiver must not know; "
                    + "give another one."
                ),
        ];

    private static IEnumerable<string> ValidateLimits(ClusterOptions options)
    {
        var limits = options.Limits;
        var retention = options.Retention;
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
        if (limits.BufferedMegabytes is < 16 or > 1_000_000)
            yield return $"Cluster:Limits:BufferedMegabytes is {limits.BufferedMegabytes}; give 16 to 1,000,000.";
        (string, int)[] userLimits =
        [
            (nameof(limits.UserConnections), limits.UserConnections),
            (nameof(limits.UserOpenMessages), limits.UserOpenMessages),
        ];
        foreach (var (name, count) in userLimits)
            if (count is < 0 or > 1_000_000)
                yield return $"Cluster:Limits:{name} is {count}; give 1 to 1,000,000, or 0 for no limit.";
        (string, int)[] rateLimits =
        [
            (nameof(limits.UserMessages), limits.UserMessages),
            (nameof(limits.RoomMessages), limits.RoomMessages),
        ];
        foreach (var (name, messages) in rateLimits)
            if (messages is < 0 or > 1_000_000)
                yield return $"Cluster:Limits:{name} is {messages}; give 1 to 1,000,000 a minute, or 0 for no limit.";
        if (
            retention.JournalAge != TimeSpan.Zero
            && (retention.JournalAge < TimeSpan.FromDays(2) || retention.JournalAge > TimeSpan.FromDays(36500))
        )
            yield return $"Cluster:Retention:JournalAge is {retention.JournalAge}; "
                + "give 2 to 36,500 days, for example 365.00:00:00, or 0 to keep history of any age.";
        if (retention.JournalRows is not (0 or (>= 10_000 and <= 1_000_000_000_000)))
            yield return $"Cluster:Retention:JournalRows is {retention.JournalRows}; "
                + "give 10,000 or more, or 0 to keep any number.";
    }
}

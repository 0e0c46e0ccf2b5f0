using System.Collections.Immutable;
using System.Net;
using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Membership;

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
            .. ValidateGeneralSettings(options),
            .. ValidateLimits(options),
            .. options.Modules.All.SelectMany(module => module.Validate(options)),
        ];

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

    private static IEnumerable<string> ValidateLimits(ClusterOptions options)
    {
        var limits = options.Limits;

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
    }
}

using Microsoft.Extensions.Configuration;

namespace ActorCluster.Common;

/// <summary>Finds settings that never reach their section, because their levels are separated in a way that .NET does not read.</summary>
internal static class MisspelledKeys
{
    /// <summary>A warning for each key like <c>Cluster_Store_Postgres</c> or <c>Cluster.Node.Name</c>. Values are not shown.</summary>
    /// <param name="configuration">All of the application's.</param>
    /// <param name="section">The path of the node's section.</param>
    /// <param name="options">Tells which settings there are.</param>
    public static IEnumerable<string> Warnings(IConfiguration configuration, string section, object options)
    {
        var known = OptionValues.Of(options, section).Select(setting => setting.Key).ToList();
        var meant = known
            .Concat(known.Where(SecretFiles.IsSecret).Select(key => $"{key}File"))
            .DistinctBy(Letters)
            .ToDictionary(Letters);
        return from setting in configuration.AsEnumerable()
            where
                setting.Value is not null && !setting.Key.StartsWith($"{section}:", StringComparison.OrdinalIgnoreCase)
            let key = meant.GetValueOrDefault(Letters(setting.Key))
            where key is not null && configuration[key] is null
            orderby setting.Key
            select $"{setting.Key} is ignored. Write --{key} on the command line, or {key.Replace(":", "__", StringComparison.Ordinal)} in the environment.";
    }

    private static string Letters(string key) => string.Concat(key.Where(char.IsLetterOrDigit)).ToUpperInvariant();
}

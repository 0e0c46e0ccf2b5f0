using Microsoft.Extensions.Configuration;

namespace ActorCluster.Common;

/// <summary>
/// Finds settings that have no effect because their key uses a separator that .NET does not recognize.
/// </summary>
internal static class MisspelledKeys
{
    /// <summary>
    /// Returns an error for each key like <c>Cluster_Store_Postgres</c> or <c>Cluster.Node.Name</c>. Values are not
    /// shown.
    /// </summary>
    /// <param name="configuration">The application's whole configuration.</param>
    /// <param name="section">The path of the node's section.</param>
    /// <param name="options">An options object, whose properties define the valid keys.</param>
    public static IEnumerable<string> Find(IConfiguration configuration, string section, object options)
    {
        var known = OptionValues.Flatten(options, section).Select(setting => setting.Key).ToList();
        var keysByLetters = known
            .Concat(known.Where(SecretFiles.IsSecret).Select(key => $"{key}File"))
            .DistinctBy(Normalize)
            .ToDictionary(Normalize);
        return from setting in configuration.AsEnumerable()
            where
                setting.Value is not null && !setting.Key.StartsWith($"{section}:", StringComparison.OrdinalIgnoreCase)
            let key = keysByLetters.GetValueOrDefault(Normalize(setting.Key))
            where key is not null && configuration[key] is null
            orderby setting.Key
            let variable = key.Replace(":", "__", StringComparison.Ordinal)
            select $"{setting.Key} is no setting. Write --{key} on the command line, or {variable} in the environment.";
    }

    private static string Normalize(string key) => string.Concat(key.Where(char.IsLetterOrDigit)).ToUpperInvariant();
}

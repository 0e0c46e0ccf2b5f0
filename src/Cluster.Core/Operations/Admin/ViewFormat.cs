using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Membership;

namespace ActorCluster.Admin;

/// <summary>Formats tables, times and settings for the operators' views.</summary>
internal static partial class ViewFormat
{
    public static JsonArray Table<T>(IEnumerable<T> items, Func<T, JsonObject> row) => [.. items.Select(row)];

    public static string Time(DateTimeOffset? at) =>
        at?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture) ?? "";

    public static JsonObject Settings(LiveSettings live) =>
        new()
        {
            ["version"] = live.Version,
            ["settings"] = Table(live.Overrides.SetItems(OptionValues.Flatten(live.Options)), setting => new()
                {
                    ["key"] = setting.Key,
                    ["value"] = setting.Value,
                    ["from"] = SourceOf(live, setting.Key),
                }),
        };

    /// <summary>
    /// Lists the options without secrets, and without values that may contain one: connection strings, program
    /// arguments, job inputs and the paths of URLs.
    /// </summary>
    public static JsonArray Configuration(object options) =>
        Table(OptionValues.Flatten(options), setting =>
            new() { ["key"] = setting.Key, ["value"] = Redact(setting.Key, setting.Value) }
        );

    private static string SourceOf(LiveSettings live, string key)
    {
        if (live.Overrides.ContainsKey(key))
            return "operator";
        return live.Configured.ContainsKey(key) ? "configuration" : "default";
    }

    private static string Redact(string key, string value)
    {
        if (value.Length > 0 && MayBeSecret().IsMatch(key))
            return "(not shown)";
        return value.Contains("//", StringComparison.Ordinal) ? WitnessAddress.Redact(value) : value;
    }

    /// <summary>
    /// Matches the keys whose values are hidden. A hook or checker is configured as a list, with the program at index 0
    /// and its arguments after it, so keys that end in a higher index are hidden too.
    /// </summary>
    [GeneratedRegex(@"(Secret|Password|User|Postgres|Url|Input|Witnesses|:[1-9]\d*)$")]
    private static partial Regex MayBeSecret();
}

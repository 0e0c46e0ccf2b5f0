using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Membership;

namespace ActorCluster.Admin;

/// <summary>Values as operators get them.</summary>
internal static partial class Shown
{
    public static JsonArray Table<T>(IEnumerable<T> things, Func<T, JsonObject> row) => [.. things.Select(row)];

    public static string Time(DateTimeOffset? at) =>
        at?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture) ?? "";

    public static JsonObject Settings(LiveSettings live) =>
        new()
        {
            ["version"] = live.Version,
            ["settings"] = Table(live.Set.SetItems(OptionValues.Of(live.Options)), v => new()
                {
                    ["key"] = v.Key,
                    ["value"] = v.Value,
                    ["from"] =
                        live.Set.ContainsKey(v.Key) ? "operator"
                        : live.Configured.ContainsKey(v.Key) ? "configuration"
                        : "default",
                }),
        };

    /// <summary>Without secrets, and without what may hold one: connection strings, arguments of programs, inputs, paths of URLs.</summary>
    public static JsonArray Configuration(object options) => Table(OptionValues.Of(options), v => new()
            {
                ["key"] = v.Key,
                ["value"] =
                    v.Value.Length > 0 && MayBeSecret().IsMatch(v.Key) ? "(not shown)"
                    : v.Value.Contains("//", StringComparison.Ordinal) ? WitnessAddress.Shown(v.Value)
                    : v.Value,
            });

    [GeneratedRegex(@"(Secret|Password|User|Postgres|Url|Input|Witnesses|:[1-9]\d*)$")]
    private static partial Regex MayBeSecret();
}

using System.Collections;
using System.Globalization;

namespace ActorCluster.Common;

/// <summary>Options as the keys and values that would give them.</summary>
internal static class OptionValues
{
    public static IEnumerable<KeyValuePair<string, string>> Of(object options, string key = "Cluster") =>
        options switch
        {
            bool isOn => [new(key, isOn ? "true" : "false")],
            string or ValueType => [new(key, Convert.ToString(options, CultureInfo.InvariantCulture)!)],
            IDictionary named => named
                .Keys.Cast<string>()
                .Order(StringComparer.Ordinal)
                .SelectMany(name => Of(named[name]!, $"{key}:{name}")),
            IReadOnlyList<string> list => list.Select((value, i) => KeyValuePair.Create($"{key}:{i}", value)),
            _ => options
                .GetType()
                .GetProperties()
                .Where(p => p.CanWrite)
                .SelectMany(p => Of(p.GetValue(options)!, $"{key}:{p.Name}")),
        };
}

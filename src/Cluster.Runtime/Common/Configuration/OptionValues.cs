using System.Collections;
using System.Globalization;

namespace ActorCluster.Common;

/// <summary>Flattens an options object into the configuration keys and values that would produce it.</summary>
internal static class OptionValues
{
    public static IEnumerable<KeyValuePair<string, string>> Flatten(object? options, string key = "Cluster") =>
        options switch
        {
            null => [],
            bool isOn => [new(key, isOn ? "true" : "false")],
            string or ValueType => [new(key, Convert.ToString(options, CultureInfo.InvariantCulture)!)],
            IDictionary dictionary => dictionary
                .Keys.Cast<string>()
                .Order(StringComparer.Ordinal)
                .SelectMany(name => Flatten(dictionary[name]!, $"{key}:{name}")),
            IReadOnlyList<string> list => list.Select((value, i) => KeyValuePair.Create($"{key}:{i}", value)),
            _ => Setting.AllOf(options).SelectMany(setting => Flatten(setting.Get(), $"{key}:{setting.Name}")),
        };
}

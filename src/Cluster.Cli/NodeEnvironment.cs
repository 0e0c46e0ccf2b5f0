using System.Collections;

namespace ActorCluster.Cli;

/// <summary>Reads the settings that a node would get from this process's environment variables.</summary>
internal static class NodeEnvironment
{
    /// <summary>Returns the settings whose keys begin with a section, such as <c>Cluster:Files:</c>.</summary>
    public static Dictionary<string, string> Read(string section)
    {
        var values = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (DictionaryEntry variable in Environment.GetEnvironmentVariables())
        {
            if (KeyOf($"{variable.Key}").StartsWith(section, StringComparison.OrdinalIgnoreCase))
                values[KeyOf($"{variable.Key}")] = $"{variable.Value}";
        }
        return values;
    }

    public static string KeyOf(string variable) => variable.Trim().Replace("__", ":", StringComparison.Ordinal);
}

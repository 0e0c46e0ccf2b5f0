using System.Collections.Immutable;
using System.Text;
using ActorCluster.Common;
using ActorCluster.Controller;

namespace ActorCluster.Controllers;

/// <summary>Names of controllers, by which operators and the store know them.</summary>
internal static class ControllerNames
{
    /// <summary><c>NightlyReport</c> is <c>nightly-report</c>.</summary>
    public static string Of(Type work)
    {
        var name = new StringBuilder();
        for (var i = 0; i < work.Name.Length; i++)
        {
            // A word begins at a capital behind a small letter, and at the last capital of several: HTTPProbe is http-probe.
            if (
                i > 0
                && char.IsUpper(work.Name[i])
                && (!char.IsUpper(work.Name[i - 1]) || (i + 1 < work.Name.Length && char.IsLower(work.Name[i + 1])))
            )
                name.Append('-');
            name.Append(char.ToLowerInvariant(work.Name[i]));
        }
        return name.ToString();
    }

    /// <summary>What is wrong with a controller, one line each.</summary>
    public static IEnumerable<string> Faults(string name, ControllerOptions options, IEnumerable<string> others)
    {
        if (!PlainName.Is(name))
            yield return $"WithController: the name is '{name}'; {PlainName.Mend}.";
        if (others.Contains(name, StringComparer.OrdinalIgnoreCase))
            yield return $"WithController: there are two controllers named '{name}'; give one of them another name.";
        foreach (var twice in options.HostList.CountBy(h => h).Where(h => h.Value > 1))
            yield return $"Cluster:Controllers:{name}:Hosts is '{options.Hosts}', which has '{twice.Key}' {twice.Value} times; name each node once.";
    }
}

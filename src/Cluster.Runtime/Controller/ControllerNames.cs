using System.Collections.Immutable;
using System.Text;
using ActorCluster.Common;

namespace ActorCluster.Controller;

/// <summary>Derives and validates the names of controllers, which operators see and the database stores.</summary>
internal static class ControllerNames
{
    /// <summary>Returns a type's name in kebab case: <c>NightlyReport</c> becomes <c>nightly-report</c>.</summary>
    public static string FromType(Type type)
    {
        var name = new StringBuilder();
        for (var i = 0; i < type.Name.Length; i++)
        {
            if (StartsNewWord(type.Name, i))
                name.Append('-');
            name.Append(char.ToLowerInvariant(type.Name[i]));
        }
        return name.ToString();
    }

    /// <summary>Returns one line for each error in a controller's name or options.</summary>
    public static IEnumerable<string> Validate(string name, ControllerOptions options, IEnumerable<string> otherNames)
    {
        if (!PlainName.IsValid(name))
            yield return $"WithController: the name is '{name}'; {PlainName.FixHint}.";
        if (otherNames.Contains(name, StringComparer.OrdinalIgnoreCase))
            yield return $"WithController: there are two controllers named '{name}'; give one of them another name.";
        foreach (var duplicate in options.HostList.CountBy(h => h).Where(h => h.Value > 1))
            yield return $"Cluster:Controllers:{name}:Hosts is '{options.Hosts}', "
                + $"which has '{duplicate.Key}' {duplicate.Value} times; name each node once.";
    }

    /// <summary>
    /// Whether a word starts at this index. A word starts at a capital that follows a non-capital, or that is followed
    /// by a lower-case letter: <c>HTTPProbe</c> becomes <c>http-probe</c>.
    /// </summary>
    private static bool StartsNewWord(string name, int index)
    {
        if (index == 0 || !char.IsUpper(name[index]))
            return false;
        var isBeforeLowerCase = index + 1 < name.Length && char.IsLower(name[index + 1]);
        return !char.IsUpper(name[index - 1]) || isBeforeLowerCase;
    }
}

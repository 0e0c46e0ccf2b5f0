using System.Security.Cryptography;

namespace ActorCluster.Hosting;

/// <summary>Generates unique node names for replicas, which are processes that all have the same settings.</summary>
internal static class ReplicaName
{
    /// <summary>
    /// The longest machine name that leaves room for the hyphen and the 8-digit suffix in a node name of 64 characters.
    /// </summary>
    private const int MachineCharactersMax = 55;

    /// <summary>The random suffix of this process. It is static, so that a node that rejoins keeps its name.</summary>
    private static readonly string s_suffix = RandomNumberGenerator.GetHexString(8, lowercase: true);

    /// <summary>
    /// The default name pattern: the machine's name without invalid characters, followed by <c>-*</c>.
    /// </summary>
    public static string DefaultPattern
    {
        get
        {
            var valid = Environment.MachineName.Where(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');
            return $"{string.Concat(valid.Take(MachineCharactersMax))}-*".TrimStart('-');
        }
    }

    /// <summary>Replaces a trailing <c>*</c> in a node name with the random suffix of this process.</summary>
    public static string Expand(string setting) => setting.EndsWith('*') ? setting[..^1] + s_suffix : setting;
}

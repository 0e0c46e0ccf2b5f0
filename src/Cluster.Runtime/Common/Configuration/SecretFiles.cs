using ActorCluster.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Common;

/// <summary>
/// Reads secrets from files, as containers and systemd provide them. For example, the key <c>SecretFile</c> names a
/// file that holds the value of <c>Secret</c>.
/// </summary>
internal static class SecretFiles
{
    private static readonly string[] s_secretSuffixes = ["Secret", "Password", "Postgres"];

    /// <summary>
    /// If a key names the file of a secret, returns the secret's own key: <c>Secret</c> for <c>SecretFile</c> or
    /// <c>Secret_FILE</c>. Returns null for any other key.
    /// </summary>
    public static string? SettingOf(string key)
    {
        const string Suffix = "File";
        if (!key.EndsWith(Suffix, StringComparison.OrdinalIgnoreCase))
            return null;
        var name = key[..^Suffix.Length].TrimEnd('_');
        return IsSecret(name) ? name : null;
    }

    public static bool IsSecret(string key) =>
        s_secretSuffixes.Any(secret => key.EndsWith(secret, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether a section sets a secret, either directly or by naming a file.</summary>
    public static bool IsGiven(IConfiguration section, string key) =>
        ((string[])[key, $"{key}File", $"{key}_File"]).Any(spelling => !string.IsNullOrWhiteSpace(section[spelling]))
        || section.GetSection(key).GetChildren().Any();

    /// <summary>
    /// Returns the file's text, without surrounding white space such as the line break that editors add.
    /// </summary>
    /// <exception cref="ClusterStartException">The file cannot be read, or is empty.</exception>
    public static string Read(string key, string path)
    {
        // The message leaves out the path, because the secret itself may have been given here by mistake.
        if (!File.Exists(path))
            throw new ClusterStartException(
                $"{key} does not name a file that this process can see. Give the path of the secret's file."
            );
        return TextFile.Read(path).Trim() is { Length: > 0 } secret
            ? secret
            : throw new ClusterStartException($"{key} names {path}, which is empty.");
    }
}

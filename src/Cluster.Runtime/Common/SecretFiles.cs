using ActorCluster.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Common;

/// <summary>Secrets as containers and systemd hand them over: <c>SecretFile</c> names a file that holds the value of <c>Secret</c>.</summary>
internal static class SecretFiles
{
    private static readonly string[] s_secrets = ["Secret", "Password", "Postgres"];

    /// <summary>The setting whose file a key names, as <c>Secret</c> for <c>SecretFile</c> or <c>Secret_FILE</c>; null for any other key.</summary>
    public static string? SettingOf(string key) =>
        key.EndsWith("File", StringComparison.OrdinalIgnoreCase) && key[..^4].TrimEnd('_') is var name && IsSecret(name)
            ? name
            : null;

    public static bool IsSecret(string key) =>
        s_secrets.Any(secret => key.EndsWith(secret, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether a section gives a secret, by itself or in a file.</summary>
    public static bool IsGiven(IConfiguration section, string key) =>
        ((string[])[key, $"{key}File", $"{key}_File"]).Any(spelling => !string.IsNullOrWhiteSpace(section[spelling]))
        || section.GetSection(key).GetChildren().Any();

    /// <summary>The file's text, without the line end that editors add.</summary>
    /// <exception cref="ClusterStartException">It cannot be read, or is empty.</exception>
    public static string Read(string key, string path)
    {
        // The path is not quoted: the secret itself may have been given here by mistake.
        if (!File.Exists(path))
            throw new ClusterStartException(
                $"{key} names no file that this process can see. Give the path of the file that holds the secret."
            );
        return ForeignFile.Read(path).Text.Trim() is { Length: > 0 } secret
            ? secret
            : throw new ClusterStartException($"{key} names {path}, which is empty.");
    }
}

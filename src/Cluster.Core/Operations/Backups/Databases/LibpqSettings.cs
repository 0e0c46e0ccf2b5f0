using System.Text.Json;
using System.Text.RegularExpressions;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>
/// Translates Npgsql's connection settings into the environment variables of PostgreSQL's client programs.
/// </summary>
internal static partial class LibpqSettings
{
    /// <summary>Returns the variables. A null value means that the variable is not set.</summary>
    /// <param name="server">
    /// An open connection. If the connection string names several hosts, this connection's host is used.
    /// </param>
    /// <param name="settings">The connection string.</param>
    /// <param name="password">The password, or null to look in the environment and the password file.</param>
    public static IEnumerable<(string Name, string? Value)> ToEnvironment(
        NpgsqlConnection server,
        NpgsqlConnectionStringBuilder settings,
        string? password
    ) =>
        [
            ("PGHOST", server.Host?.Trim('[', ']')),
            ("PGPORT", $"{server.Port}"),
            ("PGDATABASE", server.Database),
            ("PGUSER", server.UserName),
            (
                "PGPASSWORD",
                password ?? Environment.GetEnvironmentVariable("PGPASSWORD") ?? FromPassfile(server, settings)
            ),
            ("PGOPTIONS", settings.Options),
            ("PGSSLMODE", ToKebabCase(settings.SslMode)),
            (
                "PGSSLNEGOTIATION",
                settings.ShouldSerialize("SSL Negotiation") ? ToKebabCase(settings.SslNegotiation) : null
            ),
            (
                "PGCHANNELBINDING",
                settings.ShouldSerialize("Channel Binding") ? ToKebabCase(settings.ChannelBinding) : null
            ),
            (
                "PGGSSENCMODE",
                settings.ShouldSerialize("GSS Encryption Mode") ? ToKebabCase(settings.GssEncryptionMode) : null
            ),
            ("PGKRBSRVNAME", settings.ShouldSerialize("Kerberos Service Name") ? settings.KerberosServiceName : null),
            (
                "PGREQUIREAUTH",
                settings
                    .RequireAuth?.Replace(" ", "", StringComparison.Ordinal)
                    .ToLowerInvariant()
                    .Replace("scramsha256", "scram-sha-256", StringComparison.Ordinal)
            ),
        ];

    /// <summary>
    /// Returns the password of the first matching line <c>host:port:database:user:password</c>. A field of <c>*</c>
    /// matches everything.
    /// </summary>
    private static string? PasswordIn(IEnumerable<string> lines, string?[] wanted) =>
        (
            from line in lines
            let entry = PassfileLine().Match(line.Trim())
            where
                entry.Success
                && entry
                    .Groups["key"]
                    .Captures.Zip(wanted, (key, value) => key.Value == "*" || Unescaped(key) == value)
                    .All(fits => fits)
            select Unescaped(entry.Groups["password"])
        ).FirstOrDefault();

    /// <summary>
    /// Reads the password from the password file, so that it can be passed in the environment. Npgsql accepts a
    /// password file that other users can read, as is usual for a container's secrets, but libpq would ignore such a
    /// file.
    /// </summary>
    private static string? FromPassfile(NpgsqlConnection server, NpgsqlConnectionStringBuilder settings)
    {
        if (
            (settings.Passfile ?? Environment.GetEnvironmentVariable("PGPASSFILE")) is not { } file
            || !File.Exists(file)
        )
            return null;
        var user = server.UserName ?? Environment.GetEnvironmentVariable("PGUSER") ?? Environment.UserName;
        return PasswordIn(File.ReadLines(file), [server.Host, $"{server.Port}", server.Database, user]);
    }

    private static string Unescaped(Capture field) => Regex.Replace(field.Value, @"\\(.)", "$1");

    private static string ToKebabCase(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    [GeneratedRegex(@"^(?!#)(?:(?<key>(?:\\.|[^:\\])*):){4}(?<password>.*)$")]
    private static partial Regex PassfileLine();
}

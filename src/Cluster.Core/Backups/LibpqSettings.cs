using System.Text.Json;
using System.Text.RegularExpressions;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>Translates Npgsql's settings into the environment of PostgreSQL's own programs.</summary>
internal static partial class LibpqSettings
{
    /// <param name="server">Its very host is meant, where several are named.</param>
    /// <param name="text">The connection string.</param>
    /// <param name="password">Null for none.</param>
    public static IEnumerable<(string Name, string? Value)> Of(
        NpgsqlConnection server,
        NpgsqlConnectionStringBuilder text,
        string? password
    ) =>
        [
            ("PGHOST", server.Host?.Trim('[', ']')),
            ("PGPORT", $"{server.Port}"),
            ("PGDATABASE", server.Database),
            ("PGUSER", server.UserName),
            ("PGPASSWORD", password ?? Environment.GetEnvironmentVariable("PGPASSWORD") ?? FromPassfile(server, text)),
            ("PGOPTIONS", text.Options),
            ("PGSSLMODE", Word(text.SslMode)),
            ("PGSSLNEGOTIATION", text.ShouldSerialize("SSL Negotiation") ? Word(text.SslNegotiation) : null),
            ("PGCHANNELBINDING", text.ShouldSerialize("Channel Binding") ? Word(text.ChannelBinding) : null),
            ("PGGSSENCMODE", text.ShouldSerialize("GSS Encryption Mode") ? Word(text.GssEncryptionMode) : null),
            ("PGKRBSRVNAME", text.ShouldSerialize("Kerberos Service Name") ? text.KerberosServiceName : null),
            (
                "PGREQUIREAUTH",
                text.RequireAuth?.Replace(" ", "", StringComparison.Ordinal)
                    .ToLowerInvariant()
                    .Replace("scramsha256", "scram-sha-256", StringComparison.Ordinal)
            ),
        ];

    /// <summary>The password of the first line <c>host:port:database:user:password</c> that matches; <c>*</c> matches everything.</summary>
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

    /// <summary>libpq ignores a file that others can read, as a container's secrets are, and Npgsql does not.</summary>
    private static string? FromPassfile(NpgsqlConnection server, NpgsqlConnectionStringBuilder text)
    {
        if ((text.Passfile ?? Environment.GetEnvironmentVariable("PGPASSFILE")) is not { } file || !File.Exists(file))
            return null;
        var user = server.UserName ?? Environment.GetEnvironmentVariable("PGUSER") ?? Environment.UserName;
        return PasswordIn(File.ReadLines(file), [server.Host, $"{server.Port}", server.Database, user]);
    }

    private static string Unescaped(Capture field) => Regex.Replace(field.Value, @"\\(.)", "$1");

    private static string Word(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    [GeneratedRegex(@"^(?!#)(?:(?<key>(?:\\.|[^:\\])*):){4}(?<password>.*)$")]
    private static partial Regex PassfileLine();
}

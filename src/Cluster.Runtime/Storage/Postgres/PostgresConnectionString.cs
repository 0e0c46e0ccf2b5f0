using System.Data.Common;
using System.Text.RegularExpressions;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Parses a connection string in Npgsql's format, or in one of libpq's two: a URL, or <c>key=value</c> pairs separated
/// by spaces.
/// </summary>
/// <remarks>No error message quotes the connection string or a value in it, since any part may be a password.</remarks>
internal static partial class PostgresConnectionString
{
    /// <summary>The parameters of libpq that have a counterpart in Npgsql.</summary>
    private static readonly Dictionary<string, string> s_keys = new(StringComparer.OrdinalIgnoreCase)
    {
        ["host"] = "Host",
        ["hostaddr"] = "Host",
        ["port"] = "Port",
        ["user"] = "Username",
        ["password"] = "Password",
        ["dbname"] = "Database",
        ["passfile"] = "Passfile",
        ["options"] = "Options",
        ["connect_timeout"] = "Timeout",
        ["application_name"] = "Application Name",
        ["sslmode"] = "SSL Mode",
        ["sslcert"] = "SSL Certificate",
        ["sslkey"] = "SSL Key",
        ["sslpassword"] = "SSL Password",
        ["sslrootcert"] = "Root Certificate",
        ["sslnegotiation"] = "SSL Negotiation",
        ["channel_binding"] = "Channel Binding",
        ["gssencmode"] = "GSS Encryption Mode",
        ["target_session_attrs"] = "Target Session Attributes",
        ["require_auth"] = "Require Auth",
        ["keepalives_idle"] = "Tcp Keepalive Time",
        ["keepalives_interval"] = "Tcp Keepalive Interval",
        ["search_path"] = "Search Path",
        ["schema"] = "Search Path",
        ["currentSchema"] = "Search Path",
    };

    /// <summary>Parameters of libpq that a node decides itself: it always keeps alive, and speaks UTF-8.</summary>
    private static readonly string[] s_decidedKeys =
    [
        "keepalives",
        "keepalives_count",
        "client_encoding",
        "fallback_application_name",
    ];

    /// <summary>The methods of authentication, as Npgsql spells them.</summary>
    private static readonly string[] s_methods = ["Password", "MD5", "GSS", "SSPI", "ScramSHA256", "None"];

    /// <summary>Keywords that Npgsql 10 accepted and Npgsql 11 rejects. They have no effect on a node.</summary>
    private static readonly string[] s_retiredKeywords =
    [
        "Multiplexing",
        "Write Coalescing Buffer Threshold Bytes",
        "WriteCoalescingBufferThresholdBytes",
    ];

    public static bool IsUrl(string text) => Scheme().IsMatch(text.TrimStart());

    /// <exception cref="FormatException">The text is invalid; the message says why.</exception>
    public static NpgsqlConnectionStringBuilder Parse(string text) => Parse(text, out _);

    /// <summary>Also returns a warning if the string names something that has no effect.</summary>
    /// <inheritdoc cref="Parse(string)" path="/exception" />
    public static NpgsqlConnectionStringBuilder Parse(string text, out string? warning)
    {
        try
        {
            text = text.Trim();
            var builder =
                IsUrl(text) ? FromPairs([.. PairsOfUrl(text)])
                : IsKeywordFormat(text) ? FromPairs([.. PairsOfKeywords(text)])
                : new NpgsqlConnectionStringBuilder(WithoutRetiredKeywords(text));
            if (string.IsNullOrEmpty(builder.Host))
                throw new FormatException("it has no Host");
            var namesRoot = !string.IsNullOrEmpty(builder.RootCertificate);
            if (builder.RootCertificate == "system")
                UseSystemCertificates(builder);
            warning =
                namesRoot && !PostgresTls.Verifies(builder) && !Hosts(builder).All(PostgresHostName.IsSocket)
                    ? PostgresTls.DescribeUnusedRoot(builder.SslMode)
                    : null;
            // In a malformed string, other parts may be parsed as the host. The host is logged, and such parts may
            // include the password, so a host with these characters is rejected.
            if (Hosts(builder).Any(host => host.AsSpan().ContainsAny(PostgresHostName.IsSocket(host) ? "=;?" : "=@;?")))
                throw new FormatException("its Host is not a host name");
            return builder;
        }
        catch (Exception cause)
            when (cause is ArgumentException or InvalidCastException or OverflowException or KeyNotFoundException)
        {
            var key = (cause as ArgumentException)?.ParamName;
            throw new FormatException(
                key is not null && new NpgsqlConnectionStringBuilder().ContainsKey(key)
                    ? $"the value of {key} is not valid"
                    : "it has an unknown keyword, or a value with ';' that is not in quotes"
            );
        }
    }

    private static string WithoutRetiredKeywords(string text)
    {
        var settings = new DbConnectionStringBuilder { ConnectionString = text };
        return s_retiredKeywords.Count(settings.Remove) > 0 ? settings.ConnectionString : text;
    }

    private static string Respell(string text, string word) =>
        text.Replace(word, word, StringComparison.OrdinalIgnoreCase);

    private static string[] Hosts(NpgsqlConnectionStringBuilder builder) =>
        (builder.Host ?? "").Split(',', StringSplitOptions.TrimEntries);

    /// <summary>
    /// Applies libpq's <c>sslrootcert=system</c>. Npgsql uses the system's certificates when no file is named. As in
    /// libpq, the setting implies full verification unless an SSL mode is given.
    /// </summary>
    private static void UseSystemCertificates(NpgsqlConnectionStringBuilder builder)
    {
        builder.RootCertificate = null;
        if (!builder.ShouldSerialize("SSL Mode") && !Hosts(builder).All(PostgresHostName.IsSocket))
            builder.SslMode = SslMode.VerifyFull;
    }

    /// <summary>
    /// Whether the text has libpq's <c>key=value</c> format. Npgsql's format has a semicolon after its first value.
    /// </summary>
    private static bool IsKeywordFormat(string text)
    {
        if (Keyword().Match(text) is not { Success: true, Index: 0 } first)
            return false;
        var key = first.Groups["key"].Value;
        var hasSeparator = first.Value.Contains(';', StringComparison.Ordinal) && !first.Value.TrimEnd().EndsWith('\'');
        if (hasSeparator || !(s_keys.ContainsKey(key) || s_decidedKeys.Contains(key)))
            return false;
        return first.NextMatch() is { Success: true } second
            ? second.Index == first.Length
            : first.Length == text.Length;
    }

    private static IEnumerable<(string Key, string Value)> PairsOfKeywords(string text)
    {
        var matches = Keyword().Matches(text);
        if (matches.Sum(match => match.Length) != text.Length)
            throw new FormatException("a value with spaces is not in single quotes");
        return matches.Select(match =>
            (match.Groups["key"].Value, Regex.Replace(match.Groups["value"].Value, @"\\(.)", "$1"))
        );
    }

    private static IEnumerable<(string Key, string Value)> PairsOfUrl(string text)
    {
        if (Url().Match(text) is not { Success: true } url)
            throw new FormatException(
                "it is not a valid URL; encode special characters in the password, as %2F for '/'"
            );
        var query = url.Groups["query"]
            .Value.Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Select(pair => pair.Split('=', 2))
            .Select(pair => pair is ["ssl", "true"] ? ["sslmode", "require"] : pair)
            .Select(pair => (Key: pair[0], Value: Uri.UnescapeDataString(pair.ElementAtOrDefault(1) ?? "")))
            .ToList();
        var host = Part("host");
        var port = "";
        // The port becomes a separate setting if it belongs to a socket, or to a host that a query parameter names.
        if (
            Port().Match(url.Groups["host"].Value) is { Success: true } singleHost
            && (
                PostgresHostName.IsSocket(host)
                || singleHost.Groups["host"].Length == 0
                || query.Exists(pair => pair.Key == "host")
            )
        )
        {
            host = Uri.UnescapeDataString(singleHost.Groups["host"].Value);
            port = singleHost.Groups["port"].Value;
        }
        return
        [
            ("user", Part("user")),
            ("password", Part("password")),
            ("host", host),
            ("port", port),
            ("dbname", Part("dbname")),
            .. query,
        ];

        string Part(string name) => Uri.UnescapeDataString(url.Groups[name].Value);
    }

    private static NpgsqlConnectionStringBuilder FromPairs(List<(string Key, string Value)> pairs)
    {
        var builder = new NpgsqlConnectionStringBuilder();
        string[] ports = [];
        foreach (
            var (libpqKey, value) in pairs.Where(pair => pair.Value.Length > 0 && !s_decidedKeys.Contains(pair.Key))
        )
        {
            var key = s_keys.GetValueOrDefault(libpqKey)
                ?? throw new FormatException($"it has a parameter other than {string.Join(", ", s_keys.Keys)}");
            if (key == "Port" && value.Contains(',', StringComparison.Ordinal))
                ports = value.Split(',');
            else
                builder[key] = key switch
                {
                    "SSL Mode" => value.Replace("-", "", StringComparison.Ordinal),
                    "Require Auth" => s_methods.Aggregate(value.Replace("-", "", StringComparison.Ordinal), Respell),
                    _ => value,
                };
        }

        // libpq connects to hostaddr, and checks the certificate against host. Npgsql has one setting for both.
        var preferred = builder.SslMode == SslMode.VerifyFull ? "host" : "hostaddr";
        if (pairs.FindLast(pair => pair.Key == preferred && pair.Value.Length > 0).Value is { } host)
            builder.Host = host;
        if (ports.Length > 0 && ports.Length != Hosts(builder).Length)
            throw new FormatException("it has neither one port, nor one for each host");
        if (ports.Length > 0)
            builder.Host = string.Join(',', Hosts(builder).Zip(ports, PostgresHostName.Join));
        if (Hosts(builder).All(PostgresHostName.IsSocket))
            builder.Remove("SSL Mode"); // libpq ignores it for a socket, where no server offers TLS.
        PostgresTls.VerifyAsLibpq(builder);
        if (
            string.IsNullOrEmpty(builder.SearchPath)
            && SearchPath().Match(builder.Options ?? "") is { Success: true } path
        )
            builder.SearchPath = path.Groups[1].Value;
        return builder;
    }

    [GeneratedRegex("^postgres(ql)?://", RegexOptions.IgnoreCase)]
    private static partial Regex Scheme();

    [GeneratedRegex(
        """
            ^[a-z]+:// (?: (?<user>[^:/?@]*) (?: :(?<password>[^/?]*) )? @ )?
            (?<host> (?:
                (?: (?: \[[0-9a-f:.]+ (?: %[\w.-]+ )? \] | [\w.%-]+ ) (?: :\d+ )? | :\d+ )
                (?: ,(?!/) | (?=[/?]|$) )
            )* )
            (?: /(?<dbname>[^?@]*) )? (?: \?(?<query>.*) )? $
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: 1_000
    )]
    private static partial Regex Url();

    [GeneratedRegex(@"(?<key>\w+)\s*=\s*(?:'(?<value>(?:\\.|[^'\\])*)'|(?<value>(?:\\.|[^\s'\\])(?:\\.|[^\s\\])*))\s*")]
    private static partial Regex Keyword();

    [GeneratedRegex(@"^(?<host>[^,]*):(?<port>\d+)$")]
    private static partial Regex Port();

    [GeneratedRegex(@"search_path=(\w+)(?:\s|$)")]
    private static partial Regex SearchPath();
}

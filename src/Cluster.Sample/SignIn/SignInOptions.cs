using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// The configuration section <c>SignIn</c>, which defines who may use this server and how users are authenticated. It
/// must be the same on every node.
/// </summary>
internal sealed class SignInOptions
{
    private const string Section = "SignIn";
    private const string BooleanHint = "give true or false";

    /// <summary>Whether the server has accounts with passwords. They are stored in the cluster's database.</summary>
    public bool Accounts { get; private set; } = true;

    /// <summary>
    /// Who may register an account: everyone with <c>true</c>, and no one with <c>false</c>. Admins can create accounts
    /// for others.
    /// </summary>
    /// <value>Only in a trial, a user who opens <c>localhost</c> on the server</value>
    /// <remarks>
    /// With the default, a local trial needs no settings and a public server is not open by accident. The listening
    /// addresses do not show whether the server is public, because a proxy may be in front of it.
    /// </remarks>
    public bool? Register { get; private set; }

    /// <summary>
    /// The cookie domain that the nodes share, such as <c>chat.example.com</c> for <c>a.chat.example.com</c> and
    /// <c>b.chat.example.com</c>. It keeps clients signed in when they fail over to another node.
    /// </summary>
    /// <value>The requested host only</value>
    public string Domain { get; private set; } = "";

    /// <summary>
    /// Whether the hosts of conferences may create links for guests, who have no account. A proxy that signs users in
    /// must let guests reach the pages' static files and <c>/ws/guest</c>.
    /// </summary>
    public bool Guests { get; private set; } = true;

    /// <summary>Sign-in through an OpenID Connect provider.</summary>
    public OidcOptions Oidc { get; } = new();

    /// <summary>A reverse proxy in front of the server, which may also sign users in.</summary>
    public ProxyOptions Proxy { get; } = new();

    /// <summary>Reads and validates the section.</summary>
    /// <exception cref="ClusterStartException">Settings are invalid. The message has one line for each.</exception>
    public static SignInOptions From(IConfiguration configuration)
    {
        var options = new SignInOptions();
        var errors = new List<string>();
        var settings = configuration
            .GetSection(Section)
            .AsEnumerable(makePathsRelative: true)
            .OrderBy(s => s.Key, StringComparer.Ordinal);
        foreach (var (key, value) in settings)
        {
            if (value is { Length: > 0 } && options.Apply(key, value.Trim()) is { } error)
            {
                var shownValue = key.Contains("Secret", StringComparison.OrdinalIgnoreCase) ? "..." : value;
                errors.Add($"{Section}:{key} is '{shownValue}'; {error}.");
            }
        }
        errors.AddRange(options.Oidc.Validate().Concat(options.Proxy.Validate()).Select(error => $"{Section}:{error}"));
        return errors.Count == 0 ? options : throw new ClusterStartException(string.Join('\n', errors));
    }

    /// <summary>Applies one setting. Returns null if it is valid, and otherwise a hint on how to fix it.</summary>
    private string? Apply(string key, string value)
    {
        // The entries of a configuration array have keys such as Oidc:Scopes:0. Remove the index, so that each entry is
        // applied like a value of the setting itself.
        switch (key.ToUpperInvariant().TrimEnd("0123456789:".ToCharArray()))
        {
            case "ACCOUNTS":
                if (TypedValues.ParseBoolean(value) is not { } accounts)
                    return BooleanHint;
                Accounts = accounts;
                return null;
            case "REGISTER":
                if (TypedValues.ParseBoolean(value) is not { } register)
                    return BooleanHint;
                Register = register;
                return null;
            case "GUESTS":
                if (TypedValues.ParseBoolean(value) is not { } guests)
                    return BooleanHint;
                Guests = guests;
                return null;
            case "DOMAIN":
                Domain = value.TrimStart('.');
                return null;
            case "OIDC:AUTHORITY":
                Oidc.Authority = value;
                return null;
            case "OIDC:CLIENTID":
                Oidc.ClientId = value;
                return null;
            case "OIDC:CLIENTSECRET":
                Oidc.ClientSecret = value;
                return null;
            case "OIDC:CLIENTSECRETFILE" or "OIDC:CLIENTSECRET_FILE":
                Oidc.ClientSecret = SecretFiles.Read($"{Section}:{key}", value);
                return null;
            case "OIDC:SCOPES":
                Oidc.Scopes = [.. Oidc.Scopes, .. value.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)];
                return null;
            case "OIDC:NAME":
                Oidc.Name = value;
                return null;
            case "OIDC:ADMIN":
                return (Oidc.Admin = AdminRule.Parse(value)) is null
                    ? "give CLAIM=VALUE, for example groups=chat-admins"
                    : null;
            case "PROXY:HEADER":
                Proxy.Header = value;
                return null;
            case "PROXY:FROM":
                return Proxy.TryAddNetworks(value)
                    ? null
                    : "give addresses or networks, separated by commas, for example 10.0.0.5, 192.168.1.0/24";
            case "PROXY:ADMIN":
                return (Proxy.Admin = AdminRule.Parse(value)) is null
                    ? "give HEADER=VALUE, for example X-Forwarded-Groups=chat-admins"
                    : null;
            default:
                return "there is no such setting; docs/reference/settings.md lists the sign-in settings";
        }
    }
}

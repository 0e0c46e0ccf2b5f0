using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Sample.SignIn;

/// <summary>Section <c>SignIn</c>: who may use this server, and how it knows him. The same on every node.</summary>
internal sealed class SignInOptions
{
    private const string Section = "SignIn";
    private const string MustBeSwitch = "give true or false";

    /// <summary>Accounts of this server, with passwords.</summary>
    public bool Accounts { get; private set; } = true;

    /// <summary>Whether people may make their own account. Where nobody has decided, only those at this machine may: whoever tries the server out needs no settings, and a server that others reach
    /// takes in nobody unasked. Who can reach it cannot be told from its addresses, since a proxy may stand before them.</summary>
    public bool? Register { get; private set; }

    /// <summary>Domain of the cookie, for nodes with several names below it; empty: the name in the browser's address line alone.</summary>
    public string Domain { get; private set; } = "";

    /// <summary>Whether hosts of conferences may make links for people without an account.</summary>
    public bool Guests { get; private set; } = true;

    public OidcOptions Oidc { get; } = new();

    public ProxyOptions Proxy { get; } = new();

    /// <exception cref="ClusterStartException">Settings cannot be; one line for each.</exception>
    public static SignInOptions From(IConfiguration configuration)
    {
        var options = new SignInOptions();
        var faults = new List<string>();
        foreach (
            var (key, value) in configuration
                .GetSection(Section)
                .AsEnumerable(makePathsRelative: true)
                .OrderBy(s => s.Key, StringComparer.Ordinal)
        )
            if (value is { Length: > 0 } && options.Take(key, value.Trim()) is { } fault)
                faults.Add(
                    $"{Section}:{key} is '{(key.Contains("Secret", StringComparison.OrdinalIgnoreCase) ? "..." : value)}'; {fault}."
                );
        faults.AddRange(options.Oidc.Faults().Concat(options.Proxy.Faults()).Select(fault => $"{Section}:{fault}"));
        return faults.Count == 0 ? options : throw new ClusterStartException(string.Join('\n', faults));
    }

    /// <returns>What would be right, where this is not.</returns>
    private string? Take(string key, string value)
    {
        // An entry of an array counts as one more value of its list.
        switch (key.ToUpperInvariant().TrimEnd("0123456789:".ToCharArray()))
        {
            case "ACCOUNTS":
                if (TypedValues.Switch(value) is not { } accounts)
                    return MustBeSwitch;
                Accounts = accounts;
                return null;
            case "REGISTER":
                if (TypedValues.Switch(value) is not { } register)
                    return MustBeSwitch;
                Register = register;
                return null;
            case "GUESTS":
                if (TypedValues.Switch(value) is not { } guests)
                    return MustBeSwitch;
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
                return Proxy.TakeFrom(value)
                    ? null
                    : "give addresses or networks, separated by commas, for example 10.0.0.5, 192.168.1.0/24";
            case "PROXY:ADMIN":
                return (Proxy.Admin = AdminRule.Parse(value)) is null
                    ? "give HEADER=VALUE, for example X-Forwarded-Groups=chat-admins"
                    : null;
            default:
                return "there is no such setting; docs/operations.md lists those of sign-in";
        }
    }
}

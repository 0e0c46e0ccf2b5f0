namespace ActorCluster.Sample.SignIn;

/// <summary>An OpenID Connect provider that signs people in.</summary>
internal sealed class OidcOptions
{
    private const int NameMax = 20;

    /// <summary>Its URL; empty: there is none.</summary>
    public string Authority { get; set; } = "";

    public string ClientId { get; set; } = "";

    /// <summary>Empty for a public client.</summary>
    public string ClientSecret { get; set; } = "";

    /// <summary>What people call it. It stands on the button, and in the names of its users: ann@SSO.</summary>
    public string Name { get; set; } = "SSO";

    /// <summary>The claim by which it tells of an admin; null: it tells of none.</summary>
    public AdminRule? Admin { get; set; }

    /// <summary>
    /// Asked for beside <c>openid</c> and <c>profile</c>. Empty: the scope named like the claim of <see cref="Admin"/>, if the provider has
    /// one.
    /// </summary>
    public string[] Scopes { get; set; } = [];

    public bool IsOn => Authority.Length > 0;

    public IEnumerable<string> Faults()
    {
        if (!IsOn)
            yield break;
        if (
            !Uri.TryCreate(Authority, UriKind.Absolute, out var url)
            || !(url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && url.IsLoopback))
        )
            yield return $"Oidc:Authority is '{Authority}'; give the provider's https URL.";
        if (ClientId.Length == 0)
            yield return "Oidc:ClientId is missing; give the one that the provider has for this server.";
        if (AccountName.Read(Name).Fault is not null || Name.Length > NameMax)
            yield return $"Oidc:Name is '{Name}'; give 1 to {NameMax} letters and digits.";
    }
}

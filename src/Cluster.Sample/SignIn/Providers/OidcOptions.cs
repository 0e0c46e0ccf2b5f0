namespace ActorCluster.Sample.SignIn;

/// <summary>The settings under <c>SignIn:Oidc</c>, for sign-in with an OpenID Connect provider.</summary>
internal sealed class OidcOptions
{
    private const int NameMax = 20;

    /// <summary>The provider's URL. Empty turns OpenID sign-in off.</summary>
    public string Authority { get; set; } = "";

    public string ClientId { get; set; } = "";

    /// <summary>Empty for a public client.</summary>
    public string ClientSecret { get; set; } = "";

    /// <summary>
    /// The provider's display name. It appears on the sign-in button and in its users' names, as in <c>ann@SSO</c>.
    /// </summary>
    public string Name { get; set; } = "SSO";

    /// <summary>
    /// The claim that marks a user as an admin. If it is null, the provider's users are never admins.
    /// </summary>
    public AdminRule? Admin { get; set; }

    /// <summary>
    /// The scopes to request in addition to <c>openid</c> and <c>profile</c>. If this is empty, the scope with the name
    /// of the <see cref="Admin"/> claim is requested, provided that the provider supports it.
    /// </summary>
    public string[] Scopes { get; set; } = [];

    public bool IsOn => Authority.Length > 0;

    public IEnumerable<string> Validate()
    {
        if (!IsOn)
            yield break;
        if (
            !Uri.TryCreate(Authority, UriKind.Absolute, out var url)
            || !(url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && url.IsLoopback))
        )
            yield return $"Oidc:Authority is '{Authority}'; give the provider's https URL.";
        if (ClientId.Length == 0)
            yield return "Oidc:ClientId is missing; give the client id that the provider has assigned to this server.";
        if (AccountName.Parse(Name).Fault is not null || Name.Length > NameMax)
            yield return $"Oidc:Name is '{Name}'; give 1 to {NameMax} letters and digits.";
    }
}

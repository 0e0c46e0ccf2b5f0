namespace ActorCluster.Sample.SignIn;

/// <summary>The settings under <c>SignIn:Oidc</c>, for sign-in with an OpenID Connect provider.</summary>
internal sealed class OidcOptions
{
    private const int NameMax = 20;

    /// <summary>
    /// The provider's https URL. Setting it turns this sign-in on. Register <c>https://HOST/account/oidc/callback</c>
    /// with the provider.
    /// </summary>
    public string Authority { get; set; } = "";

    /// <summary>The sample's client id at the provider.</summary>
    public string ClientId { get; set; } = "";

    /// <summary>
    /// The client secret; none for a public client. To read it from a file, set <c>ClientSecretFile</c> instead.
    /// </summary>
    public string ClientSecret { get; set; } = "";

    /// <summary>
    /// The provider's display name, of up to 20 characters. It appears on the sign-in button, and is appended to the
    /// ids of its users. So the provider's user <c>ann@SSO</c> is distinct from the password account <c>ann</c>.
    /// </summary>
    public string Name { get; set; } = "SSO";

    /// <summary>
    /// The claim and value that grant admin rights, such as <c>groups=chat-admins</c>. Without it, the provider's users
    /// are never admins.
    /// </summary>
    public AdminRule? Admin { get; set; }

    /// <summary>The scopes to request in addition to <c>openid</c> and <c>profile</c>.</summary>
    /// <value>The claim in <c>Admin</c>, if the provider lists it as a scope</value>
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

using System.Net;
using System.Security.Claims;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample.SignIn;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Users whom an OpenID Connect provider signs in.</summary>
public sealed class OidcSignInTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private OidcProvider _provider = null!;
    private SignInServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _provider = await OidcProvider.StartAsync();
        _server = await SignInServer.StartAsync(
            _folder,
            ("SignIn:Oidc:Authority", _provider.Url),
            ("SignIn:Oidc:ClientId", OidcProvider.ClientId),
            ("SignIn:Oidc:ClientSecret", "hidden"),
            ("SignIn:Oidc:Admin", "groups=chat-admins")
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _provider.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task The_subject_is_who_somebody_is_whatever_he_is_called()
    {
        using var browser = new Browser();
        await browser.OrderAsync(_server, "register", "ann", "correct horse");
        Assert.Equal("ann@SSO user", await SignInAsync("1", "ann"));
        Assert.Equal("ann 2@SSO user", await SignInAsync("2", "ann@example.com"));
        Assert.Equal("ann@SSO user admin", await SignInAsync("1", "zoe", "people", "chat-admins"));
        Assert.Equal("user@SSO user", await SignInAsync("3", "\u202Enna"));
        Assert.Equal("ann user", await browser.MeAsync(_server));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_provider_that_does_not_answer_or_refuses_leads_back_to_the_page(bool refuses)
    {
        if (refuses)
            _provider.RefusesPushes = true;
        else
            await _provider.DisposeAsync();
        using var browser = new Browser();
        using var answer = await browser.SendAsync(HttpMethod.Get, new Uri(_server.Url, "/account/oidc"));
        Assert.Equal("/sign-in.html?problem=provider", answer.Headers.Location?.OriginalString);
    }

    [Fact]
    public async Task Over_plain_http_the_page_says_what_is_wrong()
    {
        using var browser = new Browser { Headers = { ["Host"] = "chat.example" } };
        using var answer = await browser.SendAsync(HttpMethod.Get, new Uri(_server.Url, "/account/oidc"));
        Assert.Equal("/sign-in.html?problem=https", answer.Headers.Location?.OriginalString);
    }

    [Fact]
    public async Task A_cookie_stays_invalid_after_a_new_sign_in_has_replaced_it_or_its_account_was_deleted()
    {
        using var browser = new Browser();
        await SignInAsync(browser, "1", "ann");
        using var replaced = CopyOf(browser);
        await SignInAsync(browser, "1", "ann");
        using var deleted = CopyOf(browser);
        Assert.Equal(("nobody", "ann@SSO user"), (await replaced.MeAsync(_server), await deleted.MeAsync(_server)));

        using (var db = _server.Get<SampleStore>().Open())
            db.Run("DELETE FROM sample_account");

        Assert.Equal(("ann@SSO user", "nobody"), (await SignInAsync("1", "ann"), await deleted.MeAsync(_server)));

        static Browser CopyOf(Browser browser) => new() { Headers = { ["Cookie"] = browser.LastCookie.Split(';')[0] } };
    }

    private async Task<string> SignInAsync(string subject, string name, params string[] groups)
    {
        using var browser = new Browser();
        return await SignInAsync(browser, subject, name, groups);
    }

    /// <summary>All the way: to the provider, back, and on to the page that was wanted.</summary>
    private async Task<string> SignInAsync(Browser browser, string subject, string name, params string[] groups)
    {
        _provider.Claims =
        [
            new Claim("sub", subject),
            new Claim("preferred_username", name),
            .. groups.Select(group => new Claim("groups", group)),
        ];
        var url = new Uri(_server.Url, "/account/oidc?return=conference.html%3Fname%3Dstandup");
        for (var steps = 0; steps < 3; steps++)
        {
            using var answer = await browser.SendAsync(HttpMethod.Get, url);
            Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
            url = new Uri(url, answer.Headers.Location!);
        }
        Assert.Equal("/conference.html?name=standup", url.PathAndQuery);
        return await browser.MeAsync(_server);
    }
}

using System.Security.Claims;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample.SignIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Options;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Cookies as 54aa57a issued them: without a session.</summary>
public sealed class ReleasedCookieTests : IDisposable
{
    private readonly TestFolder _folder = new();

    [Theory]
    [InlineData("")]
    [InlineData("DELETE FROM sample_account")]
    [InlineData("UPDATE sample_account SET password = NULL, is_admin = 0")]
    public async Task One_is_valid_until_it_signs_out_or_its_account_is_reset_or_locked(string statement)
    {
        await using var server = await SignInServer.StartAsync(_folder);
        using (var maker = new Browser())
            await maker.OrderAsync(server, "register", "ann", "correct horse");
        using (var db = server.Get<SampleStore>().Open())
            db.Run("DELETE FROM sample_credential"); // As 54aa57a left the account.
        var issued = DateTimeOffset.UtcNow.AddDays(-3);
        var ticket = new AuthenticationTicket(
            new ClaimsPrincipal(
                new ClaimsIdentity([new(ClaimTypes.Name, "ann"), new(ClaimTypes.Role, "user")], SignInSetup.Cookie)
            ),
            new AuthenticationProperties { IssuedUtc = issued, ExpiresUtc = issued.AddDays(14) },
            SignInSetup.Cookie
        );
        var format = server
            .Get<IOptionsMonitor<CookieAuthenticationOptions>>()
            .Get(SignInSetup.Cookie)
            .TicketDataFormat;
        using var browser = new Browser { Headers = { ["Cookie"] = $"actorcluster={format.Protect(ticket)}" } };
        Assert.Equal("ann user", await browser.MeAsync(server));

        if (statement.Length == 0)
        {
            (
                await browser.SendAsync(HttpMethod.Post, new Uri(server.Url, "/account/sign-out"), "{}")
            ).EnsureSuccessStatusCode();
        }
        else
        {
            using (var db = server.Get<SampleStore>().Open())
                db.Run(statement);
            using var again = new Browser();
            await again.OrderAsync(server, "register", "ann", "another horse");
        }

        Assert.Equal("nobody", await browser.MeAsync(server));
    }

    public void Dispose() => _folder.Dispose();
}

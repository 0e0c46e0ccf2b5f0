using System.IO.Compression;
using System.Net;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Users;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;

namespace ActorCluster.Gateway.Tests;

public sealed class ClusterAccountsTests(IdentityApp app) : IClassFixture<IdentityApp>
{
    [Theory]
    [InlineData("leaves", "/out")]
    [InlineData("is-replaced", "/in/next")]
    [InlineData("is-rejected", "/who?reject")]
    [InlineData("impersonates", "/impersonate/next")]
    public async Task A_sign_out_ends_that_browsers_tabs_and_copies_of_its_cookie_but_no_other_browser(
        string user,
        string route
    )
    {
        var (laptop, phone, copy) = (await app.SignInAsync(user), await app.SignInAsync(user), new CookieContainer());
        copy.Add(laptop.GetAllCookies());
        await using var tab = await app.OpenAsync(laptop);
        await using var other = await app.OpenAsync(phone);
        await app.PostAsync(laptop, "/who"); // Renews the cookie.

        await app.ChangeAsync("next", (_, _) => app.PostAsync(laptop, route));

        await AssertEndedAsync(tab, copy);
        Assert.Equal("ok", (string?)(await other.AskAsync(1, "\"cmd\":\"rooms\""))["op"]);
    }

    [Theory]
    [InlineData("own-principal", "Identity.Application", "Password")]
    [InlineData("own-cookie", "Own", "Identity.Application")]
    public async Task A_sign_out_ends_a_sign_in_that_the_application_has_made_itself(
        string id,
        string scheme,
        string type
    )
    {
        var (browser, copy) = (new CookieContainer(), new CookieContainer());
        await app.ChangeAsync(id, (_, _) => app.PostAsync(browser, $"/in/{id}/{scheme}/{type}"));
        copy.Add(browser.GetAllCookies());
        await using var tab = await app.OpenAsync(browser);

        await app.PostAsync(browser, $"/out/{scheme}");

        await AssertEndedAsync(tab, copy);
    }

    [Fact]
    public async Task The_user_id_is_the_accounts_even_if_it_has_the_claims_of_an_external_login()
    {
        await app.ChangeAsync("linked", (users, user) => users.AddClaimAsync(user, new("sub", "provider-123")));
        var browser = await app.SignInAsync("linked");
        await using var tab = await app.OpenAsync(browser);
        Assert.Equal("linked", (string?)tab.Welcome!["user"]);

        await app.PostAsync(browser, "/out");

        await AssertEndedAsync(tab, browser);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_connection_that_is_not_checked_is_logged()
    {
        var browser = new CookieContainer();
        await app.ChangeAsync("foreign", (_, _) => app.PostAsync(browser, "/in/foreign/Own/Smartcard"));

        await using var tab = await app.OpenAsync(browser);

        Assert.Contains("Smartcard", await WarningAboutAsync("foreign"));
    }

    [Theory]
    [InlineData("password")]
    [InlineData("lock")]
    [InlineData("deletion")]
    public async Task A_change_of_the_account_ends_its_tabs_on_another_node(string change)
    {
        var browser = await app.SignInAsync(change);
        await using var tab = await app.OpenAsync(browser);

        await app.ChangeAsync(change, (users, user) => change switch
            {
                "password" => users.AddPasswordAsync(user, "Only-4-this-test"),
                "lock" => users.SetLockoutEndDateAsync(user, DateTimeOffset.UtcNow.AddMinutes(1)),
                _ => users.DeleteAsync(user),
            });

        await AssertEndedAsync(tab, browser);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_lock_by_SQL_is_found_by_the_sweep()
    {
        await using var tab = await app.OpenAsync(await app.SignInAsync("sql"));

        app.Execute("UPDATE AspNetUsers SET LockoutEnd = '9999-01-01' WHERE Id = 'sql'");

        Assert.Equal("SignedOut", (string?)(await tab.RestAsync())[^1]["code"]);
    }

    [Fact]
    public async Task Neither_a_strangers_wrong_passwords_nor_the_own_new_authenticator_signs_a_browser_out()
    {
        var browser = await app.SignInAsync("stays");
        var outdated = new CookieContainer();
        outdated.Add(browser.GetAllCookies());

        for (var attempt = 0; attempt < 5; attempt++)
            await app.ChangeAsync("stays", (users, user) => users.AccessFailedAsync(user));
        await app.PostAsync(browser, "/authenticator");
        await app.PostAsync(outdated, "/out");

        await using var tab = await app.OpenAsync(browser);
        Assert.Equal("stays", (string?)tab.Welcome!["user"]);
    }

    [Fact]
    public async Task A_deleted_account_is_erased_and_one_whose_deletion_has_failed_is_not()
    {
        var rooms = app.Get<IChatRooms>();
        foreach (var id in (string[])["kept", "tenant-kept", "gone"])
        {
            await rooms.JoinAsync("lobby", id);
            await rooms.SayAsync("lobby", id, $"by {id}");
            await app.ChangeAsync(id, async (users, user) =>
            {
                app.Get<IHttpContextAccessor>().HttpContext = new DefaultHttpContext();
                app.Execute("UPDATE AspNetUsers SET ConcurrencyStamp = 'changed meanwhile' WHERE Id LIKE '%kept'");
                Assert.Equal(id == "gone", (await users.DeleteAsync(user)).Succeeded);
            });
        }

        await Eventually.IsAsync(
            "the erasure",
            async () => await app.Get<IUserData>().FindErasureAsync("gone") is { IsDone: true },
            () => "none"
        );
        Assert.Null(await app.Get<IUserData>().FindErasureAsync("tenant-kept"));
        Assert.Equal(
            ["by kept", "by tenant-kept"],
            (await rooms.MessagesAsync("lobby")).Select(message => message.Text).Where(text => text is [_, ..])
        );
    }

    [Theory]
    [InlineData("tenant-user", "in", "outside the request")]
    [InlineData("unstamped", "in-without-stamp", "security stamp")]
    public async Task A_sign_in_that_cannot_be_checked_is_rejected_and_its_cause_is_logged(
        string id,
        string route,
        string cause
    )
    {
        var browser = new CookieContainer();

        await app.ChangeAsync(id, (_, _) => app.PostAsync(browser, $"/{route}/{id}"));

        Assert.Contains(cause, await WarningAboutAsync(id));
        await using var rejected = await app.OpenAsync(browser, "bye");
    }

    [Fact]
    public async Task A_deletion_that_cannot_be_confirmed_is_logged()
    {
        await app.ChangeAsync("tenant-gone", (users, user) => users.DeleteAsync(user));

        Assert.Contains(app.Log, line => line.Contains("tenant-gone is not erased", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_download_of_a_user_who_has_never_chatted_has_their_account()
    {
        var download = await app.PostAsync(
            await app.SignInAsync("new"),
            "/Identity/Account/Manage/DownloadPersonalData"
        );

        using var zip = new ZipArchive(await download.ReadAsStreamAsync());
        Assert.Equal(["account.json", "profile.json", "messages.json"], zip.Entries.Select(entry => entry.Name));
        Assert.Contains("555", await new StreamReader(zip.Entries[0].Open()).ReadToEndAsync());
    }

    [Theory]
    [InlineData(null, "UserIdClaim")]
    [InlineData("sub", "ClusterUserManager")]
    public async Task A_setup_in_which_changes_would_not_reach_the_chat_is_rejected(string? claim, string advice)
    {
        using var folder = new TempFolder();
        var builder = TestApp.Builder(folder);
        builder.Services.AddClusterGateway(gateway => gateway.UserIdClaim = claim);
        IdentityApp.AddIdentity(builder.Services).AddUserManager<AspNetUserManager<IdentityUser>>();
        await using var host = builder.Build();

        Assert.Contains(advice, (await Assert.ThrowsAsync<ClusterStartException>(() => host.StartAsync())).Message);
    }

    private async Task<string> WarningAboutAsync(string id)
    {
        var warnings = app.Log.Where(line => line.Contains(id, StringComparison.Ordinal));
        await Eventually.IsAsync("a warning", () => Task.FromResult(warnings.Any()), () => "none");
        return Assert.Single(warnings);
    }

    private async Task AssertEndedAsync(RawClient tab, CookieContainer browser)
    {
        Assert.Equal("SignedOut", (string?)(await tab.RestAsync().WaitAsync(TimeSpan.FromSeconds(5)))[^1]["code"]);
        await using var again = await app.OpenAsync(browser, "bye");
        Assert.Equal("NoUser", (string?)again.Welcome!["code"]);
        Assert.Equal("", await (await app.PostAsync(browser, "/who")).ReadAsStringAsync());
    }
}

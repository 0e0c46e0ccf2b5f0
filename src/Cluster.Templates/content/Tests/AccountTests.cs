using System.IO.Compression;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Server;
using Xunit;

namespace Tests;

public sealed class AccountTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task Only_the_right_password_opens_the_chat()
    {
        Assert.True(await SeesChatAsync(await site.RegisterAsync("Ann Lee", "ann@example.org")));

        Assert.False(await SeesChatAsync(await site.LogInAsync("ann@example.org", "a wrong password")));
        Assert.True(await SeesChatAsync(await site.LogInAsync(" Ann@Example.org ")));
    }

    [Fact]
    public async Task Five_wrong_passwords_lock_the_account_even_if_they_arrive_at_once()
    {
        await site.RegisterAsync("Dan", "dan@example.org");

        await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => site.LogInAsync("dan@example.org", "a wrong password")));

        Assert.False(await SeesChatAsync(await site.LogInAsync("dan@example.org")));
    }

    [Fact]
    public async Task An_account_whose_stored_name_breaks_the_rules_can_log_in()
    {
        await site.RegisterAsync("Eve", "eve@example.org");
        await site.LogInAsync("eve@example.org", "a wrong password");
        await using var scope = site.Services.CreateAsyncScope();
        await scope
            .ServiceProvider.GetRequiredService<Accounts>()
            .Users.Where(user => user.UserName == "Eve")
            .ExecuteUpdateAsync(set => set.SetProperty(user => user.UserName, "Eve@home"));

        Assert.True(await SeesChatAsync(await site.LogInAsync("eve@example.org")));
        Assert.False(await SeesChatAsync(await site.RegisterAsync("Eve@work", "work@example.org")));
    }

    [Fact]
    public async Task A_name_and_an_address_can_be_registered_only_once()
    {
        await site.RegisterAsync("Zoë Ray", "zoe@example.org");

        Assert.False(
            await SeesChatAsync(await site.RegisterAsync(" ZOE\u0308  ray\u200B\U000E0100", "other@example.org"))
        );
        Assert.False(await SeesChatAsync(await site.RegisterAsync("Other", "ZOE@example.org")));
    }

    [Fact]
    public async Task A_new_password_logs_out_the_other_browsers()
    {
        var (laptop, phone) = (
            await site.RegisterAsync("Bob", "bob@example.org"),
            await site.LogInAsync("bob@example.org")
        );

        var form = new
        {
            current = Site.Password,
            password = "another password",
            repeated = "another password",
        };
        await Site.SubmitAsync(laptop, "/Account/Manage?handler=Password", form);

        Assert.True(await SeesChatAsync(laptop));
        Assert.False(await SeesChatAsync(phone));
    }

    [Fact]
    public async Task The_download_has_the_users_messages()
    {
        var browser = await site.RegisterAsync("Carla", "carla@example.org");
        await browser.PutAsync("/api/chat/rooms/lobby/members/me", null);
        await browser.PostAsJsonAsync("/api/chat/rooms/lobby/messages", new { text = "Hello" });

        var download = await Site.SubmitAsync(browser, "/Account/Manage/DownloadPersonalData");

        using var zip = new ZipArchive(await download.Content.ReadAsStreamAsync());
        Assert.Contains("Hello", await new StreamReader(zip.GetEntry("messages.json")!.Open()).ReadToEndAsync());
    }

    [Fact]
    public async Task The_load_balancers_health_check_needs_no_login_and_no_page_hides_it()
    {
        var response = await site.CreateClient().GetAsync("/CAMServer/healthcheck");

        Assert.Equal("""{"status":200}""", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Other_sites_cannot_frame_the_account_page()
    {
        var browser = await site.RegisterAsync("Fay", "fay@example.org");

        var response = await browser.GetAsync("/Account/Manage");

        Assert.Equal(["SAMEORIGIN"], response.Headers.GetValues("X-Frame-Options"));
    }

    private static async Task<bool> SeesChatAsync(HttpClient browser) =>
        (await browser.GetStringAsync("/")).Contains("<actor-cluster-room");
}

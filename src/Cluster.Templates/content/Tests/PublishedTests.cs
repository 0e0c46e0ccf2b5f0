using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;
using Microsoft.AspNetCore.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Server;
using Xunit;

namespace Tests;

public sealed class PublishedTests
{
    [Fact]
    public async Task The_first_admin_needs_the_servers_code_and_decides_who_registers()
    {
        await using var site = new PublishedSite();
        await using var scope = site.Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<Accounts>();
        await site.RegisterAsync("Too early", "early@example.org");
        var code = (await accounts.Registration.SingleAsync()).AdminCode;

        var admin = await site.RegisterAsync("Ann", "ann@example.org", code);
        await site.RegisterAsync("Second admin", "second@example.org", code);
        var invitation = Regex.Match(await admin.GetStringAsync("/Account/Invite"), @"code=(\w+)").Groups[1].Value;
        var bob = await site.RegisterAsync("Bob", "bob@example.org", invitation);
        await Site.SubmitAsync(admin, "/Account/Invite?handler=Link");
        await site.RegisterAsync("Too late", "late@example.org", invitation);
        await Site.SubmitAsync(admin, "/Account/Invite?handler=Open", new { isOpen = true });
        await site.RegisterAsync("Carla", "carla@example.org");

        Assert.Equal(["Ann", "Bob", "Carla"], await accounts.Users.Select(user => user.UserName).Order().ToListAsync());
        Assert.DoesNotContain("code=", await (await bob.GetAsync("/Account/Invite")).Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task The_servers_code_makes_one_admin_even_if_several_use_it_at_once()
    {
        await using var site = new PublishedSite();
        await using var scope = site.Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<Accounts>();
        var code = (await accounts.Registration.SingleAsync()).AdminCode;

        await Task.WhenAll(
            Enumerable.Range(1, 4).Select(n => site.RegisterAsync($"Ann {n}", $"{n}@example.org", code))
        );

        Assert.Equal((1, 1), (await accounts.Users.CountAsync(), await accounts.UserClaims.CountAsync()));
    }

    [Fact]
    public async Task The_first_user_has_no_rights_in_the_lobby()
    {
        await using var site = new Site();
        var first = await site.RegisterAsync("Ann", "ann@example.org");
        (await first.PutAsync("/api/chat/rooms/lobby/members/me", null)).EnsureSuccessStatusCode();

        var deletion = await first.PostAsJsonAsync("/api/chat/rooms/lobby/deletion", new { });

        Assert.Contains(nameof(RoomRefusal.NotAllowed), await deletion.Content.ReadAsStringAsync());
    }

    private sealed class PublishedSite : Site
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder) =>
            base.ConfigureWebHost(builder.UseEnvironment("Production"));
    }
}

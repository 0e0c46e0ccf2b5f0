using System.Net;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample.SignIn;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>What users do with their own accounts, and admins with those of others.</summary>
public sealed class AccountManagementTests
{
    private const string First = "first password";
    private const string Second = "second password";

    [Fact]
    public async Task Accounts_are_managed_without_SQL()
    {
        using var folder = new TestFolder();
        await using var server = await SignInServer.StartAsync(folder);
        await ManageAsync(server);
    }

    /// <summary>For either database.</summary>
    internal static async Task ManageAsync(SignInServer server)
    {
        using var admin = new Browser();
        await admin.OrderAsync(server, "register", "Boss", First, $",\"code\":\"{server.Code}\"");
        await ChangePasswordAsync(server);
        await EndSessionsAsync(server);
        await RenameAsync(server, admin);
        await LockAndResetAsync(server, admin);
        await ChangeRoleAndDeleteAsync(server, admin);
        await TellApartAsync(server, admin);
        await PageAsync(server, admin);
    }

    private static async Task ChangePasswordAsync(SignInServer server)
    {
        using var laptop = await SignedInAsync(server, "register", "Nora");
        using var phone = await SignedInAsync(server, "sign-in", "Nora");

        Assert.Equal(
            "WrongCurrentPassword",
            await CodeAsync(laptop, server, "password", new() { ["password"] = Second, ["newPassword"] = Second })
        );
        Assert.Equal(
            "BadPassword",
            await CodeAsync(laptop, server, "password", new() { ["password"] = First, ["newPassword"] = "short" })
        );
        Assert.Null(
            await CodeAsync(laptop, server, "password", new() { ["password"] = First, ["newPassword"] = Second })
        );

        Assert.Equal(("Nora user", "nobody"), (await laptop.MeAsync(server), await phone.MeAsync(server)));
        Assert.Equal(HttpStatusCode.Unauthorized, (await phone.OrderAsync(server, "sign-in", "Nora", First)).Status);
        Assert.Equal(HttpStatusCode.OK, (await phone.OrderAsync(server, "sign-in", "Nora", Second)).Status);
    }

    private static async Task EndSessionsAsync(SignInServer server)
    {
        using var laptop = await SignedInAsync(server, "register", "Omar");
        using var phone = await SignedInAsync(server, "sign-in", "Omar", agent: "A phone");
        using var tablet = await SignedInAsync(server, "sign-in", "Omar");
        using var stranger = await SignedInAsync(server, "register", "Eve");
        var sessions = (await AskAsync(laptop, server, "own"))["sessions"]!.AsArray();
        var ofPhone = sessions.Single(session => (string?)session!["agent"] == "A phone")!;
        Assert.Equal(
            (3, 1, "127.0.0.1"),
            (sessions.Count, sessions.Count(session => (bool)session!["current"]!), (string?)ofPhone["address"])
        );

        await AskAsync(stranger, server, "end-session", new() { ["session"] = (string?)ofPhone["id"] });
        Assert.Equal("Omar user", await phone.MeAsync(server));
        await AskAsync(laptop, server, "end-session", new() { ["session"] = (string?)ofPhone["id"] });
        Assert.Equal(("nobody", "Omar user"), (await phone.MeAsync(server), await tablet.MeAsync(server)));
        await AskAsync(laptop, server, "end-session", []);
        Assert.Equal(("Omar user", "nobody"), (await laptop.MeAsync(server), await tablet.MeAsync(server)));
        Assert.Equal("NoUser", await CodeAsync(phone, server, "own"));
        Assert.Equal("UnknownUser", await CodeAsync(phone, server, "own?user=Omar"));
    }

    private static async Task RenameAsync(SignInServer server, Browser admin)
    {
        using var taro = await SignedInAsync(server, "register", "ｔａｒｏ");

        Assert.Equal("NameTaken", await CodeAsync(taro, server, "display-name", new() { ["displayName"] = "B0SS" }));
        Assert.Equal(
            "BadDisplayName",
            await CodeAsync(taro, server, "display-name", new() { ["displayName"] = new string('x', 101) })
        );
        var renamed = await AskAsync(taro, server, "display-name", new() { ["displayName"] = " 山田 ヤマダ\u0000 " });

        Assert.Equal("山田 ヤマダ", (string?)renamed["account"]!["displayName"]);
        Assert.Equal(["taro"], NamesOf(await AskAsync(admin, server, "users?find=ﾔﾏﾀﾞ")));
        Assert.Empty(NamesOf(await AskAsync(admin, server, "users?find=%25")));
        Assert.Equal("NotAdmin", await CodeAsync(taro, server, "users"));
        Assert.Equal("NotAdmin", await CodeAsync(taro, server, "users/promote", new() { ["name"] = "taro" }));
    }

    private static async Task LockAndResetAsync(SignInServer server, Browser admin)
    {
        using var lea = await SignedInAsync(server, "register", "Lea");

        Assert.Equal("OwnAccount", await CodeAsync(admin, server, "users/lock", new() { ["name"] = "Boss" }));
        Assert.Equal("UnknownUser", await CodeAsync(admin, server, "users/lock", new() { ["name"] = "Nobody" }));
        await AskAsync(admin, server, "users/lock", new() { ["name"] = "Lea" });
        Assert.Equal("nobody", await lea.MeAsync(server));
        Assert.Equal("AccountLocked", (string?)(await lea.OrderAsync(server, "sign-in", "Lea", First)).Answer!["code"]);

        await AskAsync(admin, server, "users/unlock", new() { ["name"] = "Lea" });
        Assert.Equal("nobody", await lea.MeAsync(server));
        Assert.Equal(HttpStatusCode.OK, (await lea.OrderAsync(server, "sign-in", "Lea", First)).Status);

        await AskAsync(admin, server, "users/reset", new() { ["name"] = "Lea", ["password"] = Second });
        Assert.Equal("nobody", await lea.MeAsync(server));
        Assert.Equal(HttpStatusCode.OK, (await lea.OrderAsync(server, "sign-in", "Lea", Second)).Status);

        // The last admin has forgotten the password.
        using var atTheServer = new Browser();
        Assert.Null(
            await CodeAsync(
                atTheServer,
                server,
                "users/reset?user=operator",
                new() { ["name"] = "Boss", ["password"] = Second }
            )
        );
        Assert.Equal(HttpStatusCode.OK, (await admin.OrderAsync(server, "sign-in", "Boss", Second)).Status);
    }

    private static async Task ChangeRoleAndDeleteAsync(SignInServer server, Browser admin)
    {
        using var max = await SignedInAsync(server, "register", "Max");
        await AskAsync(max, server, "display-name", new() { ["displayName"] = "Max Muster" });

        await AskAsync(admin, server, "users/promote", new() { ["name"] = "Max" });
        await max.OrderAsync(server, "sign-in", "Max", First);
        Assert.Equal("Max user admin", await max.MeAsync(server));
        await AskAsync(admin, server, "users/demote", new() { ["name"] = "Max" });
        Assert.Equal("nobody", await max.MeAsync(server));

        await AskAsync(admin, server, "users/delete", new() { ["name"] = "Max" });
        Assert.Empty(NamesOf(await AskAsync(admin, server, "users?find=max")));
        using var stranger = new Browser();
        Assert.Equal(HttpStatusCode.Conflict, (await stranger.OrderAsync(server, "register", "MAX", First)).Status);
    }

    private static async Task TellApartAsync(SignInServer server, Browser admin)
    {
        var directory = new AccountDirectory(
            server.Get<SampleStore>(),
            server.Get<ProfileRepository>(),
            null!,
            server.Get<SignInOptions>()
        );
        using var bob = await SignedInAsync(server, "register", "bob");
        server.Get<Accounts>().Add(new Account("kim", "no hash", IsAdmin: false));
        server.Get<ProfileRepository>().SetDisplayName("kim", "Kim Lee");
        server.TakeChangedProfiles();

        await RenameBobAsync("\u041aim  Lee");
        await AssertAsync(ambiguous: "bob kim", locked: "", changed: "bob kim");
        await AskAsync(admin, server, "users/lock", new() { ["name"] = "kim" });
        await AssertAsync(ambiguous: "bob kim", locked: "kim", changed: "kim");
        await RenameBobAsync("");
        await AssertAsync(ambiguous: "", locked: "kim", changed: "bob kim");

        await RenameBobAsync("Kai");
        server.Get<Accounts>().Add(new Account("kai", "no hash", IsAdmin: false));
        await AssertAsync(ambiguous: "bob kai", locked: "kim", changed: "bob");
        await AskAsync(admin, server, "users/delete", new() { ["name"] = "bob" });
        await AssertAsync(ambiguous: "", locked: "kim", changed: "bob kai");

        Task RenameBobAsync(string name) => AskAsync(bob, server, "display-name", new() { ["displayName"] = name });

        async Task AssertAsync(string ambiguous, string locked, string changed)
        {
            var profiles = await directory.DescribeAsync(new ClaimsPrincipal(), ["bob", "kai", "kim"], default);
            Assert.Equal(
                ambiguous,
                string.Join(' ', profiles.Where(one => one.IsAmbiguous).Select(one => one.Id).Order())
            );
            Assert.Equal(locked, string.Join(' ', profiles.Where(one => one.IsLocked).Select(one => one.Id)));
            Assert.Equal(changed, string.Join(' ', server.TakeChangedProfiles()));
        }
    }

    private static async Task PageAsync(SignInServer server, Browser admin)
    {
        var names = Enumerable.Range(100, 55).Select(number => $"many{number}").ToList();
        foreach (var name in names)
            server.Get<Accounts>().Add(new Account(name, "no hash", IsAdmin: false));
        List<string> listed = [];

        for (var after = ""; after is not null; )
        {
            var page = await AskAsync(admin, server, $"users?find=many&after={after}");
            listed.AddRange(NamesOf(page));
            after = (string?)page["next"];
        }

        Assert.Equal(names, listed);
    }

    private static IEnumerable<string> NamesOf(JsonNode page) =>
        page["users"]!.AsArray().Select(user => (string)user!["name"]!);

    private static async Task<Browser> SignedInAsync(
        SignInServer server,
        string how,
        string name,
        string agent = "A browser"
    )
    {
        var browser = new Browser { Headers = { ["User-Agent"] = agent } };
        Assert.Equal(HttpStatusCode.OK, (await browser.OrderAsync(server, how, name, First)).Status);
        return browser;
    }

    private static async Task<string?> CodeAsync(
        Browser browser,
        SignInServer server,
        string route,
        JsonObject? body = null
    ) => (string?)(await AskAsync(browser, server, route, body))["code"];

    private static async Task<JsonNode> AskAsync(
        Browser browser,
        SignInServer server,
        string route,
        JsonObject? body = null
    )
    {
        using var answer = await browser.SendAsync(
            body is null ? HttpMethod.Get : HttpMethod.Post,
            new Uri(server.Url, $"/account/{route}"),
            body?.ToJsonString()
        );
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync())
            ?? throw new JsonException($"{route} has no answer.");
    }
}

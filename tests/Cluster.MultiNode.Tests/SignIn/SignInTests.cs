using System.Net;
using System.Text;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample.SignIn;
using ActorCluster.Storage;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Accounts with passwords, as a browser uses them.</summary>
public sealed class SignInTests : IDisposable
{
    private const string Password = "correct horse";
    private readonly TestFolder _folder = new();
    private readonly Browser _browser = new();

    public void Dispose()
    {
        _browser.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Whoever_registers_at_one_node_is_signed_in_at_all()
    {
        await using var first = await SignInServer.StartAsync(_folder);
        await using var second = await SignInServer.StartAsync(_folder);
        Assert.Equal("nobody", await _browser.MeAsync(second));
        Assert.Equal(HttpStatusCode.OK, (await _browser.OrderAsync(first, "register", "Ann", Password)).Status);
        foreach (var part in (string[])["httponly", "samesite=lax"])
            Assert.Contains(part, _browser.LastCookie, StringComparison.OrdinalIgnoreCase);
        Assert.Equal("Ann user", await _browser.MeAsync(second));

        using var signOut = await _browser.SendAsync(HttpMethod.Post, new Uri(second.Url, "/account/sign-out"), "{}");
        Assert.Equal("nobody", await _browser.MeAsync(first));
        Assert.Equal(HttpStatusCode.OK, (await _browser.OrderAsync(second, "sign-in", "ann", Password)).Status);
        Assert.Equal("Ann user", await _browser.MeAsync(first));
    }

    [Fact]
    public async Task Nodes_that_make_tables_and_keys_at_once_take_each_others_cookies()
    {
        var servers = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => SignInServer.StartAsync(_folder)));
        var browsers = servers.Select(_ => new Browser()).ToArray();
        await Task.WhenAll(
            servers.Select((server, i) => browsers[i].OrderAsync(server, "register", $"user {"abcd"[i]}", Password))
        );
        for (var i = 0; i < servers.Length; i++)
            foreach (var server in servers)
                Assert.Equal($"user {"abcd"[i]} user", await browsers[i].MeAsync(server));
        foreach (var browser in browsers)
            browser.Dispose();
        foreach (var server in servers)
            await server.DisposeAsync();
    }

    [Fact]
    public async Task The_one_time_code_makes_one_admin_who_makes_the_other_accounts()
    {
        await using var first = await SignInServer.StartAsync(_folder, ("SignIn:Register", "false"));
        await using var second = await SignInServer.StartAsync(_folder, ("SignIn:Register", "false"));
        var code = first.Code;
        Assert.Equal(code, second.Code);
        Assert.Equal(HttpStatusCode.Forbidden, (await _browser.OrderAsync(first, "register", "ann", Password)).Status);
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await _browser.OrderAsync(first, "register", "ann", Password, ",\"code\":\"ABCD\"")).Status
        );
        Assert.Equal(
            HttpStatusCode.OK,
            (await _browser.OrderAsync(first, "register", "ann", Password, $",\"code\":\"{code}\"")).Status
        );
        Assert.Equal("ann user admin", await _browser.MeAsync(second));
        Assert.Null(second.Code);

        using var other = new Browser();
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await other.OrderAsync(second, "register", "bob", Password, $",\"code\":\"{code}\"")).Status
        );
        Assert.Equal(HttpStatusCode.Unauthorized, (await other.OrderAsync(second, "users", "bob", Password)).Status);
        Assert.Equal(HttpStatusCode.OK, (await _browser.OrderAsync(second, "users", "bob", Password)).Status);
        Assert.Equal("ann user admin", await _browser.MeAsync(first));
        Assert.Equal(HttpStatusCode.OK, (await other.OrderAsync(first, "sign-in", "bob", Password)).Status);
        Assert.Equal(HttpStatusCode.Forbidden, (await other.OrderAsync(first, "users", "carl", Password)).Status);
        Assert.Equal(
            (HttpStatusCode.OK, HttpStatusCode.Forbidden),
            (await OperatorsAsync(_browser, first), await OperatorsAsync(other, first))
        );
    }

    [Fact]
    public async Task An_account_named_operator_is_no_operator()
    {
        await using var server = await SignInServer.StartAsync(_folder);
        await _browser.OrderAsync(server, "register", "operator", Password);
        Assert.Equal(HttpStatusCode.Forbidden, await OperatorsAsync(_browser, server));
        using var local = new Browser();
        Assert.Equal(HttpStatusCode.OK, await OperatorsAsync(local, server, "?user=operator"));
        Assert.Equal("bob user", await local.MeAsync(server, "?user=bob"));
    }

    [Fact]
    public async Task A_name_that_looks_like_anothers_is_refused()
    {
        await using var server = await SignInServer.StartAsync(_folder);
        await _browser.OrderAsync(server, "register", "Bob", Password);
        var (status, answer) = await _browser.OrderAsync(server, "register", "B0b", Password);
        Assert.Equal(
            (HttpStatusCode.Conflict, "'B0b' is taken, or looks like a name that is. Choose another one."),
            (status, answer!["reason"]!.GetValue<string>())
        );
    }

    [Fact]
    public async Task Wrong_passwords_and_unknown_names_get_one_answer_and_have_to_wait_after_five()
    {
        await using var server = await SignInServer.StartAsync(_folder);
        await _browser.OrderAsync(server, "register", "ann", Password);
        foreach (var name in (string[])["ann", "stranger"])
        {
            for (var i = 0; i < Throttle.NameFailuresMax; i++)
            {
                var (status, answer) = await _browser.OrderAsync(server, "sign-in", name, "wrong horse");
                Assert.Equal(
                    (HttpStatusCode.Unauthorized, "The name or the password is wrong."),
                    (status, answer!["reason"]!.GetValue<string>())
                );
            }
            Assert.Equal(
                HttpStatusCode.TooManyRequests,
                (await _browser.OrderAsync(server, "sign-in", name, Password)).Status
            );
        }
    }

    [Theory] // what is sent | the page's origin | the host that it asks | status
    [InlineData("{}", "application/json", "", "", 400)]
    [InlineData("[]", "application/json", "", "", 400)]
    [InlineData("""{"name":"ann","password":"short"}""", "application/json", "", "", 400)]
    [InlineData("""{"name":"ann","password":"correct horse","role":"admin"}""", "application/json", "", "", 400)]
    [InlineData("""{"name":"ann","password":"correct horse"}""", "text/plain", "", "", 415)]
    [InlineData(
        """{"name":"ann","password":"correct horse"}""",
        "application/json",
        "https://elsewhere.example",
        "",
        403
    )]
    [InlineData(
        """{"name":"ann","password":"correct horse"}""",
        "application/json",
        "http://chat.example",
        "chat.example",
        400
    )] // Plain HTTP.
    [InlineData(
        """{"name":"ann","password":"correct horse"}""",
        "application/json",
        "https://chat.example",
        "chat.example",
        200
    )] // A proxy ended HTTPS.
    [InlineData("long", "application/json", "", "", 413)]
    public async Task Bad_requests_are_refused_with_a_sentence(
        string body,
        string type,
        string origin,
        string host,
        int status
    )
    {
        await using var server = await SignInServer.StartAsync(_folder, ("SignIn:Register", "true"));
        if (origin.Length > 0)
            _browser.Headers["Origin"] = origin;
        if (host.Length > 0)
            _browser.Headers["Host"] = host;
        if (body == "long")
            body = $$"""{"name":"ann","password":"{{new string('x', 4096)}}"}""";
        using var answer = await _browser.SendAsync(
            HttpMethod.Post,
            new Uri(server.Url, "/account/register"),
            body,
            type
        );
        Assert.Equal(status, (int)answer.StatusCode);
        if (status != 200)
            Assert.Contains(
                "\"reason\":\"",
                await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken),
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task Cookies_outlive_a_change_of_the_clusters_secret()
    {
        await using (var before = await SignInServer.StartAsync(_folder, ("Cluster:Secret", "old")))
            await _browser.OrderAsync(before, "register", "ann", Password);
        await using (var both = await SignInServer.StartAsync(_folder, ("Cluster:Secret", "new,old")))
            Assert.Equal("ann user", await _browser.MeAsync(both));
        await using var after = await SignInServer.StartAsync(_folder, ("Cluster:Secret", "new"));
        Assert.Equal("ann user", await _browser.MeAsync(after));
        using var stored = new StreamReader(
            new FileStream(_folder.At("cluster.db"), FileMode.Open, FileAccess.Read, FileShare.ReadWrite),
            Encoding.UTF8
        );
        Assert.DoesNotContain("masterKey", await stored.ReadToEndAsync(), StringComparison.Ordinal);
    }

    [Theory] // the name that the browser asks | the cookie's domain
    [InlineData("a.chat.example", "chat.example")]
    [InlineData("chat.example", "chat.example")]
    [InlineData("notchat.example", "")]
    [InlineData("localhost", "")]
    public async Task Nodes_with_names_below_one_domain_share_the_cookie(string host, string domain)
    {
        await using var server = await SignInServer.StartAsync(
            _folder,
            ("SignIn:Domain", "chat.example"),
            ("SignIn:Register", "true")
        );
        (_browser.Headers["Host"], _browser.Headers["Origin"]) = (host, $"https://{host}");
        await _browser.OrderAsync(server, "register", "ann", Password);
        Assert.Equal(
            domain,
            _browser
                .LastCookie.Split("; ")
                .FirstOrDefault(part => part.StartsWith("domain=", StringComparison.Ordinal))
                ?[7..]
                ?? ""
        );
    }

    [Theory] // the page's origin | what a proxy adds | whether the cookie is for HTTPS only
    [InlineData("http://localhost", "", false)]
    [InlineData("http://[::1]:8080", "", false)]
    [InlineData("http://localhost", "X-Forwarded-For", true)]
    [InlineData("https://chat.example", "", true)]
    public async Task Only_on_the_servers_own_machine_cookies_go_over_plain_http(
        string origin,
        string added,
        bool isSecure
    )
    {
        await using var server = await SignInServer.StartAsync(_folder, ("SignIn:Register", "true"));
        (_browser.Headers["Host"], _browser.Headers["Origin"]) = (new Uri(origin).Authority, origin);
        if (added.Length > 0)
            _browser.Headers[added] = "192.0.2.1";
        Assert.Equal(HttpStatusCode.OK, (await _browser.OrderAsync(server, "register", "ann", Password)).Status);
        Assert.Equal(isSecure, _browser.LastCookie.Contains("; secure", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task Pages_that_load_do_not_each_ask_the_database_whether_there_is_an_admin()
    {
        var time = new FakeTimeProvider(DateTimeOffset.UtcNow);
        await using var asked = await SignInServer.StartAsync(_folder, time);
        await using var other = await SignInServer.StartAsync(_folder);
        Assert.True(await OffersCodeAsync());
        await _browser.OrderAsync(other, "register", "ann", Password, $",\"code\":\"{other.Code}\"");
        Assert.True(await OffersCodeAsync());
        time.Advance(FirstAdminWatch.AgeMax);
        Assert.False(await OffersCodeAsync());

        using (var db = new SampleStore(StoreLocation.ForSqliteFile(_folder.At("cluster.db"))).Open())
            Assert.Equal(1, db.Run("DELETE FROM sample_first_admin"));
        time.Advance(FirstAdminWatch.AgeMax);
        Assert.False(await OffersCodeAsync());

        async Task<bool> OffersCodeAsync()
        {
            using var visitor = new Browser();
            using var answer = await visitor.SendAsync(HttpMethod.Get, new Uri(asked.Url, "/account/me"));
            return (await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken)).Contains(
                "\"code\"",
                StringComparison.Ordinal
            );
        }
    }

    private static async Task<HttpStatusCode> OperatorsAsync(Browser browser, SignInServer server, string query = "")
    {
        using var answer = await browser.SendAsync(HttpMethod.Get, new Uri(server.Url, "/for-operators" + query));
        return answer.StatusCode;
    }
}

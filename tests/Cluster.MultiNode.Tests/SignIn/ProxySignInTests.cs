using System.Net;
using ActorCluster.Hosting;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample.SignIn;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Users whom a proxy names in a header.</summary>
public sealed class ProxySignInTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly Browser _browser = new();

    public void Dispose()
    {
        _browser.Dispose();
        _folder.Dispose();
    }

    [Theory] // where the proxy is | groups | who that is
    [InlineData("127.0.0.1", "", "@ann user")]
    [InlineData("10.1.2.3, 127.0.0.0/8", "people, chat-admins", "@ann user admin")]
    [InlineData("127.0.0.1", "chat-admins-of-others", "@ann user")]
    [InlineData("10.1.2.3", "chat-admins", "Forbidden")]
    public async Task The_header_is_believed_from_the_proxy_alone(string from, string groups, string who)
    {
        await using var server = await SignInServer.StartAsync(
            _folder,
            ("SignIn:Proxy:Header", "X-User"),
            ("SignIn:Proxy:From", from),
            ("SignIn:Proxy:Admin", "X-Groups=chat-admins")
        );
        _browser.Headers["X-User"] = "ann";
        _browser.Headers["X-Groups"] = groups;
        Assert.Equal(who, await _browser.MeAsync(server));
    }

    [Fact]
    public async Task Behind_a_proxy_on_this_machine_nobody_is_a_user_of_this_machine()
    {
        await using var server = await SignInServer.StartAsync(_folder, ("SignIn:Proxy:From", "127.0.0.1"));
        Assert.Equal("nobody", await _browser.MeAsync(server, "?user=operator"));
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await _browser.OrderAsync(server, "register", "ann", "correct horse")).Status
        );
    }

    [Fact]
    public async Task Failures_of_one_person_behind_the_proxy_do_not_hold_up_another()
    {
        await using var server = await SignInServer.StartAsync(
            _folder,
            ("SignIn:Proxy:From", "127.0.0.1"),
            ("SignIn:Register", "true")
        );
        await _browser.OrderAsync(server, "register", "ann", "correct horse");
        _browser.Headers["X-Forwarded-For"] = "192.0.2.1";
        for (var i = 0; i < Throttle.NameFailuresMax; i++)
            await _browser.OrderAsync(server, "sign-in", "ann", "wrong horse");
        Assert.Equal(
            HttpStatusCode.TooManyRequests,
            (await _browser.OrderAsync(server, "sign-in", "ann", "correct horse")).Status
        );
        _browser.Headers["X-Forwarded-For"] = "192.0.2.2";
        Assert.Equal(HttpStatusCode.OK, (await _browser.OrderAsync(server, "sign-in", "ann", "correct horse")).Status);
    }

    [Theory] // from where | what the proxies say, the nearest at the right | who asks
    [InlineData("10.0.0.1", "192.0.2.1", "192.0.2.1")]
    [InlineData("10.0.0.1", "192.0.2.1, 10.0.0.2", "192.0.2.1")]
    [InlineData("::ffff:10.0.0.1", "198.51.100.7, 192.0.2.1:4711,10.0.0.3, 10.0.0.2:80", "192.0.2.1")] // He wrote the first himself.
    [InlineData("10.0.0.1", "10.0.0.3, 10.0.0.2", "10.0.0.3")] // Somebody at a proxy.
    [InlineData("10.0.0.1", "192.0.2.1, unknown, 10.0.0.2", "10.0.0.2")]
    [InlineData("10.0.0.1", "[2001:db8:1:2::3]:4711", "20010DB800010002")]
    [InlineData("10.0.0.1", "", "10.0.0.1")]
    [InlineData("192.0.2.9", "192.0.2.1, 10.0.0.2", "192.0.2.9")]
    public void Whoever_asks_stands_behind_all_proxies(string from, string said, string source)
    {
        var proxy = new ProxyOptions();
        Assert.True(proxy.TryAddNetworks("10.0.0.0/24"));
        var context = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse(from) } };
        context.Request.Headers["X-Forwarded-For"] = said;
        Assert.Equal(source, new ProxySignIn(proxy).GetThrottleKey(context));
    }

    [Fact]
    public async Task Settings_that_cannot_be_are_told_at_once()
    {
        var refused = await Assert.ThrowsAsync<ClusterStartException>(() =>
            SignInServer.StartAsync(
                _folder,
                ("SignIn:Register", "maybe"),
                ("SignIn:Colour", "red"),
                ("SignIn:Proxy:Header", "X-User"),
                ("SignIn:Oidc:Authority", "http://login.example"),
                ("SignIn:Oidc:ClientSecret", "hidden")
            )
        );
        string[] faults =
        [
            "SignIn:Colour is 'red'; there",
            "SignIn:Register is 'maybe'; give true",
            "SignIn:Oidc:Authority is",
            "SignIn:Oidc:ClientId is missing",
            "SignIn:Proxy:Header is 'X-User', but",
        ];
        Assert.Equal(faults.Length, refused.Message.Split('\n').Length);
        foreach (var (fault, line) in faults.Zip(refused.Message.Split('\n')))
            Assert.StartsWith(fault, line, StringComparison.Ordinal);
    }
}

using ActorCluster.Sessions;

namespace ActorCluster.Gateway.Tests.Access;

public sealed class SessionEndTests : IDisposable
{
    private readonly TempFolder _folder = new();

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_connection_is_closed_when_its_credentials_expire()
    {
        await using var node = await RealNode.StartAsync(_folder);
        await using var nora = await RawClient.GreetAsync(node.Url, "nora/phone/3");
        Assert.Equal("ok", (string?)(await nora.AskAsync(1, "\"cmd\":\"ping\""))["op"]);

        Assert.Equal("Expired", await ByeAsync(nora));
        await using var late = await RawClient.OpenAsync(node.Url, "nora/phone/-1");
        Assert.Equal("Expired", await ByeAsync(late));
    }

    [Fact]
    public async Task An_application_disconnects_one_session_or_a_user_on_all_nodes()
    {
        await using var one = await RealNode.StartAsync(_folder);
        await using var two = await RealNode.StartAsync(_folder, "node2");
        await using var phone = await RawClient.GreetAsync(two.Url, "nora/phone");
        await using var laptop = await RawClient.GreetAsync(two.Url, "nora/laptop");
        await using var tablet = await RawClient.GreetAsync(one.Url, "nora/tablet");
        await using var other = await RawClient.GreetAsync(two.Url, "omar/phone");
        const string Join = "\"cmd\":\"join\",\"conference\":\"board\"";
        await other.AskAsync(2, Join);
        await phone.AskAsync(1, Join);
        var (sessions, cancel) = (one.Get<IClientSessions>(), TestContext.Current.CancellationToken);

        Assert.True(
            await sessions.DisconnectSessionAsync("nora", "phone", cancel) is { Connections: 1, Unreached: [] }
        );
        Assert.Equal("SignedOut", await ByeAsync(phone));
        // Media ends with it.
        while (
            !$"{(await other.NextAsync())!["items"]?.ToJsonString()}".Contains(
                "\"left\",\"user\":\"nora\"",
                StringComparison.Ordinal
            )
        ) { }
        Assert.Equal("ok", (string?)(await laptop.AskAsync(1, "\"cmd\":\"ping\""))["op"]);

        Assert.Empty((await sessions.DisconnectUserAsync("nora", cancel)).Unreached);
        Assert.Equal(("SignedOut", "SignedOut"), (await ByeAsync(laptop), await ByeAsync(tablet)));
        Assert.Equal("ok", (string?)(await other.AskAsync(1, "\"cmd\":\"ping\""))["op"]);
    }

    public void Dispose() => _folder.Dispose();

    private static async Task<string?> ByeAsync(RawClient client) => (string?)(await client.RestAsync())[^1]["code"];
}

using System.Net;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.SignIn;

[Trait(Needs.Name, Needs.Processes)]
public sealed class PublishedSampleTests
{
    [Fact]
    public async Task Outside_a_trial_a_request_that_looks_local_has_no_rights()
    {
        using var folder = new TestFolder();
        var url = new Uri($"http://127.0.0.1:{TestPorts.Next()}");
        string[] arguments = [$"--urls={url}", $"--Cluster:Data={folder.At("data")}", "--TrustThisMachine="];
        await using var node = new SampleNode("node1", url, 0, folder.At("node.log"), arguments);
        await node.StartAsync();
        await node.ReadyAsync(SampleNode.StartLimit);
        using var http = new HttpClient { BaseAddress = url };

        foreach (var route in (string[])["api/chat/rooms?user=ann", "account/users?user=operator", "cluster/status"])
            Assert.Equal(HttpStatusCode.Unauthorized, (await http.GetAsync(route)).StatusCode);
        using var account = new StringContent(
            """{"name":"Eve","password":"correct horse"}""",
            null,
            "application/json"
        );
        var refusal = await http.PostAsync("account/register", account);
        Assert.Contains("NoRegistration", await refusal.Content.ReadAsStringAsync());
    }
}

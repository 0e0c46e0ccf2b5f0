using System.Net;
using ActorCluster.Media;
using ActorCluster.Media.Janus;

namespace ActorCluster.Tests.Media.Janus;

public sealed class JanusConfigurationTests
{
    [Theory]
    [InlineData("10.0.0.1", "ice_enforce_list = \"10.0.0.1\"")] // This machine's own.
    [InlineData("203.0.113.7", "nat_1_1_mapping = \"203.0.113.7\"")]
    [InlineData("", "ice_ignore_list = ")]
    public void Media_is_offered_at_the_public_address(string address, string line) =>
        Assert.Contains(line, Text(new() { PublicAddress = address }), StringComparison.Ordinal);

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public void Janus_listens_on_Unix_sockets_alone()
    {
        var text = Text(new());
        Assert.Contains("ws_unix = \"/data \\\"x\\\"/client.sock\"", text, StringComparison.Ordinal);
        Assert.Contains("libjanus_http.so", text, StringComparison.Ordinal);
        Assert.DoesNotContain("port =", text, StringComparison.Ordinal);
    }

    private static string Text(MediaOptions options) =>
        string.Join(
            '\n',
            JanusConfiguration
                .Files(new JanusLocation("janus", "/data \"x\"", "secret"), options, [IPAddress.Parse("10.0.0.1")])
                .Select(f => f.Text)
        );
}

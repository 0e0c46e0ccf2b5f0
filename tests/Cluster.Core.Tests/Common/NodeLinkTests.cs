using ActorCluster.Common;

namespace ActorCluster.Tests.Common;

public sealed class NodeLinkTests
{
    [Theory]
    [InlineData("10.0.0.1:8091", "10.0.0.1", 8091)]
    [InlineData("camserver1:0", "camserver1", 0)]
    [InlineData("[::1]:8091", "::1", 8091)]
    public void It_is_host_and_port(string text, string host, int port)
    {
        Assert.True(NodeLink.TryParse(text, out var link));
        Assert.Equal(new NodeLink(host, port), link);
    }

    [Theory]
    [InlineData("")]
    [InlineData(":8091")]
    [InlineData("camserver1")]
    [InlineData("camserver1:")]
    [InlineData("camserver1:http")]
    [InlineData("camserver1:65536")]
    [InlineData("camserver1:-1")]
    [InlineData("cam server:8091")]
    [InlineData("http://camserver1:8091")]
    [InlineData("::1:8091")]
    [InlineData("camserver1:8091\"")]
    public void Anything_else_is_none(string text) => Assert.False(NodeLink.TryParse(text, out _));
}

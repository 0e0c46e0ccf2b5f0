using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorCluster.Common;

namespace ActorCluster.Tests.Cli;

public sealed class ProxyAnswerTests
{
    [Theory]
    [InlineData(502, "its proxy received no response from a node (502)")]
    [InlineData(504, "its proxy received no response from a node (504)")]
    [InlineData(404, "must call MapClusterCentre")]
    public async Task The_tool_tells_a_proxy_without_nodes_from_a_server_without_the_control_centre(
        int status,
        string text
    )
    {
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        var secret = Path.GetTempFileName();
        await File.WriteAllTextAsync(secret, "the secret of this cluster");

        var call = ToolTests.RunAsync("tasks", "--url", $"{proxy.LocalEndpoint}", "--secret-file", secret);
        using var connection = await proxy.AcceptTcpClientAsync().WaitAsync(TestCluster.DefaultTimeout);
        using var request = new StreamReader(connection.GetStream());
        while (await request.ReadLineAsync() is [_, ..])
            continue;
        await connection
            .GetStream()
            .WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {status} No\r\nContent-Length: 0\r\n\r\n"));
        var (code, said) = await call;
        File.Delete(secret);

        Assert.Equal(ExitCodes.Rejected, code);
        Assert.Contains(text, said, StringComparison.Ordinal);
    }
}

using System.Net;
using System.Text;
using ActorCluster.Files;

namespace ActorCluster.Tests.Files;

/// <summary>
/// Something before the server, such as a firewall, answers with a page of its own and the status 200.
/// </summary>
public sealed class S3ImpostorTests : IDisposable
{
    private readonly HttpListener _server = new();
    private readonly S3FileStore _store;
    private bool _takesParts;

    public S3ImpostorTests()
    {
        var url = $"http://127.0.0.1:{TestPorts.Next()}/";
        _server.Prefixes.Add(url);
        _server.Start();
        _ = ServeAsync();
        _store = new(
            new()
            {
                Bucket = "chat",
                Url = url,
                AccessKey = "a",
                Secret = "b",
            }
        );
    }

    [Theory]
    [InlineData("write")]
    [InlineData("begin parts")]
    [InlineData("complete parts")]
    [InlineData("read")]
    [InlineData("read marker")]
    [InlineData("delete")]
    [InlineData("list")]
    public async Task Its_page_is_no_success(string call)
    {
        _takesParts = call == "complete parts";
        var bytes = call == "write" ? 5 : 9 << 20;

        var failure = await Assert.ThrowsAsync<IOException>(() =>
            call switch
            {
                "read" => _store.OpenAsync("key", 0, 1, default),
                "read marker" => _store.OpenAsync("marker-1", 0, 1, default),
                "delete" => _store.DeleteAsync("key", default),
                "list" => _store.KeysAsync(default).ToListAsync().AsTask(),
                _ => _store.WriteAsync("key", new MemoryStream(new byte[bytes]), bytes, default),
            }
        );

        Assert.Contains("proxy", failure.Message, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _store.Dispose();
        _server.Close();
    }

    /// <summary>Ends when the listener is closed.</summary>
    private async Task ServeAsync()
    {
        while (true)
        {
            var context = await _server.GetContextAsync();
            await context.Request.InputStream.CopyToAsync(Stream.Null);
            var body =
                _takesParts && context.Request.Url!.Query.StartsWith("?uploads", StringComparison.Ordinal)
                    ? "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>"
                    : "<html><body>Blocked</body></html>";
            if (_takesParts && context.Request.HttpMethod == "PUT")
                context.Response.Headers["ETag"] = "\"part-1\"";
            if (context.Request.Url!.AbsolutePath.EndsWith("marker-1", StringComparison.Ordinal))
                (context.Response.StatusCode, context.Response.ContentType) = (206, "text/html; charset=utf-8");
            context.Response.Close(Encoding.UTF8.GetBytes(body), willBlock: true);
        }
    }
}

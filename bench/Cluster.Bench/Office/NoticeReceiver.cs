using System.Net;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Office;

/// <summary>A webhook on loopback that counts its notices.</summary>
internal sealed class NoticeReceiver : IAsyncDisposable
{
    private readonly string _url = $"http://127.0.0.1:{FreePorts.From(9600, 1)[0]}/";
    private readonly HttpListener _listener = new();
    private readonly Task _receiving;
    private long _count;

    public NoticeReceiver()
    {
        _listener.Prefixes.Add(_url);
        _listener.Start();
        _receiving = ReceiveAsync();
    }

    public long Count => Interlocked.Read(ref _count);

    public string[] Settings =>
        [
            $"--Cluster:Webhooks:bench:Url={_url}",
            $"--Cluster:Webhooks:bench:Secret=whsec_{Convert.ToBase64String(new byte[32])}",
            "--Cluster:Webhooks:bench:Events=message.unread",
        ];

    public async ValueTask DisposeAsync()
    {
        if (_receiving.IsFaulted)
            await _receiving.ConfigureAwait(false);
        _listener.Close();
        await _receiving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ReceiveAsync()
    {
        while (true)
        {
            var context = await _listener.GetContextAsync().ConfigureAwait(false);
            context.Response.StatusCode = (int)HttpStatusCode.NoContent;
            context.Response.Close();
            Interlocked.Increment(ref _count);
        }
    }
}

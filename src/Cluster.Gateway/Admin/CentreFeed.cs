using System.Diagnostics;
using ActorCluster.Admin;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway.Centre;

/// <summary>Pushes the overview as server-sent events. However many pages are open, the store is read once a second.</summary>
internal sealed class CentreFeed(Func<IOperator> cluster, CancellationToken stopping)
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    /// <summary>The page connects again, and shows again that it may.</summary>
    private static readonly TimeSpan OpenFor = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private Task<string>? _latest;
    private long _askedAt;

    public async Task SendAsync(HttpContext context)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        over.CancelAfter(OpenFor);
        CentreFiles.Begin(context, "text/event-stream");
        context.Response.Headers["X-Accel-Buffering"] = "no";
        try
        {
            for (var sent = ""; ; await Task.Delay(Every, over.Token).ConfigureAwait(false))
            {
                var now = await Latest().WaitAsync(over.Token).ConfigureAwait(false);
                await context
                    .Response.WriteAsync($"retry: 500\ndata: {(now == sent ? "null" : now)}\n\n", over.Token)
                    .ConfigureAwait(false);
                await context.Response.Body.FlushAsync(over.Token).ConfigureAwait(false);
                sent = now;
            }
        }
        catch (OperationCanceledException)
        {
            // Its time is over, or one of both ends has gone.
        }
    }

    private Task<string> Latest()
    {
        lock (_lock)
        {
            if (_latest is not null && (!_latest.IsCompleted || Stopwatch.GetElapsedTime(_askedAt) < Every))
                return _latest;
            _askedAt = Stopwatch.GetTimestamp();
            return _latest = Task.Run(async () =>
                (await cluster().ViewAsync("overview", Asked.Nothing).ConfigureAwait(false)).ToJsonString()
            );
        }
    }
}

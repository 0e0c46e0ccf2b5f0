using System.Diagnostics;
using System.Net.ServerSentEvents;
using ActorCluster.Admin;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway.Centre;

/// <summary>
/// Pushes the cluster overview to the control centre (the operators' web page) as server-sent events. This node reads
/// the overview at most once a second, however many pages are open. An unchanged overview is sent as <c>null</c>.
/// </summary>
internal sealed class CentreFeed(Func<IOperator> cluster, CancellationToken stopping)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_reconnectAfter = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// The time after which a stream is closed. The page then reconnects, which checks its authorization again.
    /// </summary>
    private static readonly TimeSpan s_streamLifetime = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private Task<string>? _latest;
    private long _requestedAt;

    public async Task SendAsync(HttpContext context)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        ended.CancelAfter(s_streamLifetime);
        CentreFiles.SetHeaders(context, "text/event-stream");
        context.Response.Headers["X-Accel-Buffering"] = "no";
        try
        {
            for (var lastSent = ""; ; await Task.Delay(s_interval, ended.Token).ConfigureAwait(false))
            {
                var overview = await GetOverviewAsync().WaitAsync(ended.Token).ConfigureAwait(false);
                SseItem<string>[] next =
                [
                    new(overview == lastSent ? "null" : overview) { ReconnectionInterval = s_reconnectAfter },
                ];
                await SseFormatter
                    .WriteAsync(next.ToAsyncEnumerable(), context.Response.Body, ended.Token)
                    .ConfigureAwait(false);
                await context.Response.Body.FlushAsync(ended.Token).ConfigureAwait(false);
                lastSent = overview;
            }
        }
        catch (OperationCanceledException)
        {
            // The stream's lifetime has elapsed, the client has disconnected, or the node is stopping.
        }
    }

    private Task<string> GetOverviewAsync()
    {
        lock (_lock)
        {
            if (_latest is not null && (!_latest.IsCompleted || Stopwatch.GetElapsedTime(_requestedAt) < s_interval))
                return _latest;
            _requestedAt = Stopwatch.GetTimestamp();
            return _latest = Task.Run(async () =>
                (await cluster().ViewAsync("overview", AdminArguments.Empty).ConfigureAwait(false)).ToJsonString()
            );
        }
    }
}

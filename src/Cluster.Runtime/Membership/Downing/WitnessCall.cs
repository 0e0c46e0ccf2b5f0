using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Membership;

/// <summary>Asks a witness once.</summary>
internal static class WitnessCall
{
    private const int KilobytesMax = 64;
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(5);

    /// <summary>For addresses out of the configuration: no redirects, no proxy, nothing link-local.</summary>
    public static readonly HttpClient Http = new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseProxy = false,
        UseCookies = false,
        ConnectTimeout = Within,
        MaxResponseHeadersLength = KilobytesMax,
        MaxResponseDrainSize = KilobytesMax * 1024,
        ConnectCallback = async (to, cancel) => new NetworkStream(await ConnectAsync(to.DnsEndPoint.Host, to.DnsEndPoint.Port, cancel).ConfigureAwait(false), ownsSocket: true),
    });

    /// <summary>Whether it counts, and what came of it in words of ours: nothing that a witness sends reaches a log.</summary>
    public static async Task<(bool IsSeen, string Answer)> AskAsync(string witness, CancellationToken stop)
    {
        if (WitnessAddress.IsStore(witness)) return (true, "counts for every node that reaches it");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Within);
        try
        {
            var url = new Uri(witness);
            // A share that hangs keeps its one thread: nobody asks again before it answers.
            if (url.IsFile) return await Task.Run(() => Path.Exists(url.LocalPath), stop).ConfigureAwait(false) ? (true, "it is there") : (false, "it is not there");
            if (url.Scheme == "tcp")
            {
                using var connection = await ConnectAsync(url.IdnHost, url.Port, limit.Token).ConfigureAwait(false);
                return (true, "connected");
            }
            using var answer = await Http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, limit.Token).ConfigureAwait(false);
            return ((int)answer.StatusCode is >= 200 and < 500, $"status {(int)answer.StatusCode}");
        }
        catch (Exception cause) when (cause is OperationCanceledException or HttpRequestException or SocketException or IOException or ArgumentException)
        {
            return (false, cause switch
            {
                OperationCanceledException => $"no answer within {Within.TotalSeconds} s",
                HttpRequestException { HttpRequestError: not (HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError) } http => $"no proper answer ({http.HttpRequestError})",
                _ => cause.Message,
            });
        }
    }

    /// <summary>To the very addresses that were looked at: a name may stand for others a moment later.</summary>
    private static async Task<Socket> ConnectAsync(string host, int port, CancellationToken cancel)
    {
        var addresses = Array.FindAll(await Dns.GetHostAddressesAsync(host, cancel).ConfigureAwait(false), a => !WitnessAddress.IsLinkLocal(a));
        if (addresses.Length == 0) throw new IOException($"{host} has link-local addresses only");
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(addresses, port, cancel).ConfigureAwait(false);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

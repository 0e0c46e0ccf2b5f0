using System.Net.Sockets;

namespace ActorCluster.Membership;

/// <summary>
/// Probes a witness once. A witness is an external system that a side of a network partition must reach in order to
/// survive.
/// </summary>
internal static class WitnessProbe
{
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(5);
    private static readonly HttpClient Http = Outbound.CreateClient(ProbeTimeout);

    /// <summary>
    /// Returns whether the witness was reached, and a description of the result. The description never contains what
    /// the witness sent, so that none of it reaches a log.
    /// </summary>
    public static async Task<(bool IsSeen, string Description)> ProbeAsync(string witness, CancellationToken stop)
    {
        if (WitnessAddress.IsStore(witness))
            return (true, "the database counts as a witness for every node that reaches it");
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeout.CancelAfter(ProbeTimeout);
        try
        {
            var url = new Uri(witness);
            // A hanging file share blocks only one thread, because it is not probed again before this call returns.
            if (url.IsFile)
                return await Task.Run(() => Path.Exists(url.LocalPath), stop).ConfigureAwait(false)
                    ? (true, "the file exists")
                    : (false, "the file does not exist");
            if (url.Scheme == "tcp")
            {
                using var connection = await Outbound
                    .ConnectAsync(url.IdnHost, url.Port, timeout.Token)
                    .ConfigureAwait(false);
                return (true, "connected");
            }
            using var response = await Http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, timeout.Token)
                .ConfigureAwait(false);
            return ((int)response.StatusCode is >= 200 and < 500, $"status {(int)response.StatusCode}");
        }
        catch (Exception cause)
            when (cause
                    is OperationCanceledException
                        or HttpRequestException
                        or SocketException
                        or IOException
                        or ArgumentException
            )
        {
            return (false, DescribeFailure(cause));
        }
    }

    private static string DescribeFailure(Exception cause) =>
        cause switch
        {
            OperationCanceledException => $"no answer within {ProbeTimeout.TotalSeconds} s",
            HttpRequestException
            {
                HttpRequestError: not (HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError)
            } http => $"invalid response ({http.HttpRequestError})",
            _ => cause.Message,
        };
}

using System.Net.Sockets;

namespace ActorCluster.Membership;

/// <summary>Asks a witness once.</summary>
internal static class WitnessCall
{
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(5);
    private static readonly HttpClient Http = Outbound.Client(Within);

    /// <summary>
    /// Whether the witness counts, and the result in our own words. Nothing that a witness sends reaches a log.
    /// </summary>
    public static async Task<(bool IsSeen, string Answer)> AskAsync(string witness, CancellationToken stop)
    {
        if (WitnessAddress.IsStore(witness))
            return (true, "counts for every node that reaches it");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Within);
        try
        {
            var url = new Uri(witness);
            // A file share that hangs blocks only one thread, because it is not asked again before it answers.
            if (url.IsFile)
                return await Task.Run(() => Path.Exists(url.LocalPath), stop).ConfigureAwait(false)
                    ? (true, "it is there")
                    : (false, "it is not there");
            if (url.Scheme == "tcp")
            {
                using var connection = await Outbound
                    .ConnectAsync(url.IdnHost, url.Port, limit.Token)
                    .ConfigureAwait(false);
                return (true, "connected");
            }
            using var answer = await Http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, limit.Token)
                .ConfigureAwait(false);
            return ((int)answer.StatusCode is >= 200 and < 500, $"status {(int)answer.StatusCode}");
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
            return (
                false,
                cause switch
                {
                    OperationCanceledException => $"no answer within {Within.TotalSeconds} s",
                    HttpRequestException
                    {
                        HttpRequestError: not (HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError)
                    } http => $"no proper answer ({http.HttpRequestError})",
                    _ => cause.Message,
                }
            );
        }
    }
}

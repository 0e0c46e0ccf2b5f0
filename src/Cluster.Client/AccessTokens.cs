namespace ActorCluster.Client;

/// <summary>The result of asking for a token.</summary>
/// <param name="value">The token; empty for none.</param>
/// <param name="failure">Why the callback gave no token; null if it worked.</param>
internal readonly struct TokenResult(string value, string? failure = null)
{
    public string Value { get; } = value;

    public string? Failure { get; } = failure;
}

/// <summary>The access tokens of one client: obtains them from the application's callback, and renews them on an open connection.</summary>
internal sealed class AccessTokens(Func<CancellationToken, ValueTask<string>>? callback, TimeProvider time)
{
    private const double RenewAt = 0.8;
    private static readonly TimeSpan RenewalLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LastRetry = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestTimer = TimeSpan.FromDays(40); // The runtime's timers take about 49 days.

    private readonly long _started = time.GetTimestamp();
    private volatile string _earlier = "";

    private TimeSpan Now => time.GetElapsedTime(_started);

    /// <summary>
    /// The token for a connection attempt. If the callback fails, the result has the earlier token: the server that issues tokens may
    /// be the node that has just failed.
    /// </summary>
    public async Task<TokenResult> ForAttemptAsync(TimeSpan limit, CancellationToken cancel)
    {
        var result = await AskAsync(limit, cancel).ConfigureAwait(false);
        if (result.Failure is null)
            _earlier = result.Value;
        return new TokenResult(_earlier, result.Failure);
    }

    /// <summary>Renews the token until the connection is over or the sign-in has no expiry. Never throws.</summary>
    /// <param name="expiresIn">From the welcome.</param>
    /// <param name="renew">Sends the <c>renew</c> command and returns the new lifetime.</param>
    /// <param name="over">Cancelled when the connection ends.</param>
    public async Task KeepRenewedAsync(
        TimeSpan? expiresIn,
        Func<string, CancellationToken, Task<TimeSpan?>> renew,
        CancellationToken over
    )
    {
        if (callback is null || expiresIn is null)
            return;
        var expiresAt = Now + expiresIn.Value;
        var failures = 0;
        while (!over.IsCancellationRequested)
        {
            try
            {
                await WaitAsync(DelayOf(expiresAt - Now, failures++), over).ConfigureAwait(false);
                var token = (await AskAsync(RenewalLimit, over).ConfigureAwait(false)).Value;
                if (token.Length == 0 || over.IsCancellationRequested)
                    continue;
                var sentAt = Now;
                var lifetime = await renew(token, over).ConfigureAwait(false);
                _earlier = token;
                if (lifetime is null)
                    return;
                // Counted from the request, so that the reply's latency does not make the same expiry look later.
                if (sentAt + lifetime > expiresAt)
                    failures = 0;
                expiresAt = Now + lifetime.Value;
            }
            catch (Exception e)
                when (e is ClusterClientException or TimeoutException or ArgumentException or OperationCanceledException
                )
            {
                // Retried after the backoff. The connection stays until the old expiry.
            }
        }
    }

    /// <param name="remaining">The token's lifetime.</param>
    /// <param name="failures">Consecutive renewals that failed or gave no later expiry.</param>
    internal static TimeSpan DelayOf(TimeSpan remaining, int failures) =>
        TimeSpan.FromTicks(
            failures == 0
                ? Math.Max(FirstRetry.Ticks, (remaining * RenewAt).Ticks)
                : Math.Min(LastRetry.Ticks, FirstRetry.Ticks << Math.Min(failures - 1, 10))
        );

    private async Task WaitAsync(TimeSpan delay, CancellationToken cancel)
    {
        for (var remaining = delay; remaining > TimeSpan.Zero; remaining -= LongestTimer)
            await Task.Delay(remaining < LongestTimer ? remaining : LongestTimer, time, cancel).ConfigureAwait(false);
    }

    private async Task<TokenResult> AskAsync(TimeSpan limit, CancellationToken cancel)
    {
        if (callback is null)
            return new TokenResult("");
        using var timeout = new CancellationTokenSource(limit, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        var ended = linked.Token;
        try
        {
            // On the pool, so that the limit also holds for a callback that blocks.
            var token = await Task.Run(() => callback(ended).AsTask(), ended).WaitAsync(ended).ConfigureAwait(false)
                ?? "";
            return token.AsSpan().ContainsAnyExceptInRange(' ', '~')
                ? Failed("the token has characters that an HTTP header cannot carry.")
                : new TokenResult(token);
        }
        catch (Exception e)
        {
            cancel.ThrowIfCancellationRequested();
            return Failed(timeout.IsCancellationRequested ? $"it did not return within {limit}." : e.Message);
        }
    }

    private static TokenResult Failed(string reason) => new("", $"The AccessToken callback failed: {reason}");
}

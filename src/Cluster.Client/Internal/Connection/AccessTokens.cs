using ActorCluster.Common;

namespace ActorCluster.Client;

/// <summary>The result of a call to the application's token callback.</summary>
/// <param name="value">The access token, or empty if there is none.</param>
/// <param name="failure">The reason why the callback failed, or null if it succeeded.</param>
internal readonly struct TokenResult(string value, string? failure = null)
{
    public string Value { get; } = value;

    public string? Failure { get; } = failure;
}

/// <summary>
/// The access tokens of one client: obtains them from the application's callback, and renews them on an open
/// connection.
/// </summary>
internal sealed class AccessTokens(Func<CancellationToken, ValueTask<string>>? callback, TimeProvider time)
{
    private const double RenewAtLifetimeFraction = 0.8;
    private static readonly TimeSpan RenewalTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinRetryDelay = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestTimer = TimeSpan.FromDays(40); // .NET timers allow at most about 49 days.

    private readonly long _started = time.GetTimestamp();
    private volatile string _lastToken = "";

    private TimeSpan Now => time.GetElapsedTime(_started);

    /// <summary>
    /// Returns the token for a connection attempt. If the callback fails, the result carries the previous token,
    /// because the server that issues tokens may be the node that has just failed.
    /// </summary>
    public async Task<TokenResult> GetForAttemptAsync(TimeSpan limit, CancellationToken cancel)
    {
        var result = await InvokeCallbackAsync(limit, cancel).ConfigureAwait(false);
        if (result.Failure is null)
            _lastToken = result.Value;
        return new TokenResult(_lastToken, result.Failure);
    }

    /// <summary>Renews the token until the connection ends or the sign-in has no expiry. Never throws.</summary>
    /// <param name="expiresIn">
    /// The sign-in's remaining lifetime from the <c>welcome</c> frame, or null if it does not expire.
    /// </param>
    /// <param name="renew">Sends the <c>renew</c> command and returns the new lifetime.</param>
    /// <param name="connectionEnded">Cancelled when the connection ends.</param>
    public async Task KeepRenewedAsync(
        TimeSpan? expiresIn,
        Func<string, CancellationToken, Task<TimeSpan?>> renew,
        CancellationToken connectionEnded
    )
    {
        if (callback is null || expiresIn is null)
            return;
        var expiresAt = Now + expiresIn.Value;
        var failures = 0;
        while (!connectionEnded.IsCancellationRequested)
        {
            try
            {
                await WaitAsync(GetRenewalDelay(expiresAt - Now, failures++), connectionEnded).ConfigureAwait(false);
                var token = (await InvokeCallbackAsync(RenewalTimeout, connectionEnded).ConfigureAwait(false)).Value;
                if (token.Length == 0 || connectionEnded.IsCancellationRequested)
                    continue;
                var sentAt = Now;
                var lifetime = await renew(token, connectionEnded).ConfigureAwait(false);
                _lastToken = token;
                if (lifetime is null)
                    return;
                // Reset the backoff only if the new token expires later than the old one. For this comparison, the
                // lifetime is counted from when the request was sent. Counting from the reply would add the network
                // delay, so that an unchanged expiry would seem to be later.
                if (sentAt + lifetime > expiresAt)
                    failures = 0;
                expiresAt = Now + lifetime.Value;
            }
            catch (Exception e)
                when (e is ClusterClientException or TimeoutException or ArgumentException or OperationCanceledException
                )
            {
                // The loop retries after the backoff. The connection stays open until the old token expires.
            }
        }
    }

    /// <summary>
    /// Returns the delay before the next renewal: a fraction of the lifetime, or an exponential backoff after failures.
    /// </summary>
    /// <param name="remaining">The token's remaining lifetime.</param>
    /// <param name="failures">The number of consecutive renewals that failed or did not extend the expiry.</param>
    internal static TimeSpan GetRenewalDelay(TimeSpan remaining, int failures) =>
        failures == 0
            ? TimeSpan.FromTicks(Math.Max(MinRetryDelay.Ticks, (remaining * RenewAtLifetimeFraction).Ticks))
            : new Backoff(MinRetryDelay, MaxRetryDelay).After(failures - 1);

    private async Task WaitAsync(TimeSpan delay, CancellationToken cancel)
    {
        for (var remaining = delay; remaining > TimeSpan.Zero; remaining -= LongestTimer)
            await Task.Delay(remaining < LongestTimer ? remaining : LongestTimer, time, cancel).ConfigureAwait(false);
    }

    private async Task<TokenResult> InvokeCallbackAsync(TimeSpan limit, CancellationToken cancel)
    {
        if (callback is null)
            return new TokenResult("");
        using var timeout = new CancellationTokenSource(limit, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        var callbackCancel = linked.Token;
        try
        {
            // The callback runs on the thread pool, so that the timeout also applies if it blocks.
            var token = await Task.Run(() => callback(callbackCancel).AsTask(), callbackCancel)
                .WaitAsync(callbackCancel)
                .ConfigureAwait(false)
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

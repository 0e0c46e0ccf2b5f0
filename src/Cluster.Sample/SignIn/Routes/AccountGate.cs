using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Json;
using System.Threading.RateLimiting;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// The common handling of all account requests: the origin check, the body size and concurrency limits, and the
/// response if the database is unavailable.
/// </summary>
internal sealed class AccountGate(ILogger<AccountGate> log) : IDisposable
{
    private const int BodyBytesMax = 4_096;
    private const int WaitingMax = 64;

    /// <summary>
    /// Limits concurrent requests. Password hashing uses CPU time and database calls block, so a burst of sign-ins
    /// could otherwise delay the cluster's own work.
    /// </summary>
    private readonly ConcurrencyLimiter _limiter = new(
        new ConcurrencyLimiterOptions
        {
            PermitLimit = Math.Max(1, Environment.ProcessorCount / 2),
            QueueLimit = WaitingMax,
        }
    );

    /// <summary>
    /// Returns the rejection for a request that may be forged or was sent over plain HTTP, or null if the request is
    /// safe. The browser may add the cookie to a request from another site's page. But such a page can neither send the
    /// JSON content type without this server's consent, nor set this server's origin, so both are checked.
    /// </summary>
    public static Rejection? RejectIfUnsafe(HttpRequest request)
    {
        if (!request.HasJsonContentType())
            return new(Status415UnsupportedMediaType, "NotJson", "Send the body as application/json.");
        if (SafeOrigin.IsForeign(request))
            return new(
                Status403Forbidden,
                "ForeignOrigin",
                $"Pages of {request.Headers.Origin} cannot sign in at {request.Host}. "
                    + "If there is a proxy between them, make it forward the Host header."
            );
        if (SafeOrigin.WouldDiscardCookies(request))
            return new(
                Status400BadRequest,
                "NeedsHttps",
                "Sign-in needs HTTPS: over plain HTTP others could read the password, "
                    + "and browsers do not keep the cookie. "
                    + "Open this page by https://, or on the server's own machine by http://localhost."
            );
        return null;
    }

    /// <summary>
    /// Checks and parses a POST request, and then runs <paramref name="work"/> with <see cref="RunAsync"/>.
    /// </summary>
    public async Task PostAsync(HttpContext context, Func<AccountRequest, Task<Rejection?>> work)
    {
        if (RejectIfUnsafe(context.Request) is { } unsafeRequest)
        {
            await unsafeRequest.SendAsync(context);
            return;
        }
        var body = new byte[BodyBytesMax + 1];
        var length = await context.Request.Body.ReadAtLeastAsync(
            body,
            body.Length,
            throwOnEndOfStream: false,
            context.RequestAborted
        );
        if (length > BodyBytesMax)
            await new Rejection(
                Status413PayloadTooLarge,
                "BodyTooLarge",
                $"The body has more than {BodyBytesMax} bytes."
            ).SendAsync(context);
        else if (ParseRequest(body.AsSpan(0, length)) is { } request)
            await RunAsync(context, () => work(request));
        else
            await new Rejection(
                Status400BadRequest,
                "BadCommand",
                """Send {"name":"...","password":"..."}, and "code" where there is a one-time code."""
            ).SendAsync(context);
    }

    /// <summary>
    /// Runs <paramref name="work"/> within the concurrency limit. The work either sends its own response and returns
    /// null, or returns the rejection to send.
    /// </summary>
    public async Task RunAsync(HttpContext context, Func<Task<Rejection?>> work)
    {
        Rejection? rejection;
        using var lease = await _limiter.AcquireAsync(1, context.RequestAborted);
        context.Response.Headers.CacheControl = "no-store";
        try
        {
            rejection = lease.IsAcquired
                ? await work()
                : new(Status503ServiceUnavailable, "Busy", "Too many users are signing in. Try again in a moment.");
        }
        catch (Exception cause)
            when (cause is DbException or IOException or CryptographicException && !context.Response.HasStarted)
        {
            log.AccountsUnavailable(cause.Message);
            rejection = Rejection.Unavailable;
        }
        if (rejection is not null)
            await rejection.SendAsync(context);
    }

    public void Dispose() => _limiter.Dispose();

    private static AccountRequest? ParseRequest(ReadOnlySpan<byte> body)
    {
        try
        {
            return JsonSerializer.Deserialize(body, AccountJson.Default.AccountRequest);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

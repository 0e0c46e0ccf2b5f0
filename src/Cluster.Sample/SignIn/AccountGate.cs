using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Json;
using System.Threading.RateLimiting;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>What all requests about accounts pass: the check of their origin, the limits, and the answer to a database that is unavailable.</summary>
internal sealed class AccountGate(ILogger<AccountGate> log) : IDisposable
{
    private const int BodyBytesMax = 4_096;
    private const int WaitingMax = 64;

    /// <summary>Passwords take time of a core, and the database may block: the cluster's own work must not wait for a crowd that signs in.</summary>
    private readonly ConcurrencyLimiter _places = new(
        new ConcurrencyLimiterOptions
        {
            PermitLimit = Math.Max(1, Environment.ProcessorCount / 2),
            QueueLimit = WaitingMax,
        }
    );

    /// <summary>A page of another site can send neither JSON nor this server's origin, though the browser may add the cookie.</summary>
    public static Refusal? UnlessSafe(HttpRequest request) =>
        !request.HasJsonContentType()
            ? new(Status415UnsupportedMediaType, "NotJson", "Send the body as application/json.")
        : SafeOrigin.IsForeign(request)
            ? new(
                Status403Forbidden,
                "ForeignOrigin",
                $"Pages of {request.Headers.Origin} cannot sign in at {request.Host}. Where a proxy is between them, let it pass on the header Host."
            )
        : SafeOrigin.LosesCookies(request)
            ? new(
                Status400BadRequest,
                "NeedsHttps",
                "Sign-in needs HTTPS: over plain HTTP others could read the password, and browsers do not keep the cookie. "
                    + "Open this page by https://, or on the server's own machine by http://localhost."
            )
        : null;

    /// <summary>Runs a change. The work sends its own answer, or returns why it was rejected.</summary>
    public async Task PostAsync(HttpContext context, Func<AccountOrder, Task<Refusal?>> work)
    {
        if (UnlessSafe(context.Request) is { } unsafeRequest)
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
            await new Refusal(
                Status413PayloadTooLarge,
                "BodyTooLarge",
                $"The body has more than {BodyBytesMax} bytes."
            ).SendAsync(context);
        else if (OrderIn(body.AsSpan(0, length)) is { } order)
            await RunAsync(context, () => work(order));
        else
            await new Refusal(
                Status400BadRequest,
                "BadCommand",
                """Send {"name":"...","password":"..."}, and "code" where there is a one-time code."""
            ).SendAsync(context);
    }

    /// <inheritdoc cref="PostAsync" />
    public async Task RunAsync(HttpContext context, Func<Task<Refusal?>> work)
    {
        Refusal? refusal;
        using var place = await _places.AcquireAsync(1, context.RequestAborted);
        context.Response.Headers.CacheControl = "no-store";
        try
        {
            refusal = place.IsAcquired
                ? await work()
                : new(Status503ServiceUnavailable, "Busy", "Too many people sign in at once. Try again in a moment.");
        }
        catch (Exception cause)
            when (cause is DbException or IOException or CryptographicException && !context.Response.HasStarted)
        {
            log.AccountsAway(cause.Message);
            refusal = Refusal.Unavailable;
        }
        if (refusal is not null)
            await refusal.SendAsync(context);
    }

    public void Dispose() => _places.Dispose();

    private static AccountOrder? OrderIn(ReadOnlySpan<byte> body)
    {
        try
        {
            return JsonSerializer.Deserialize(body, AccountJson.Default.AccountOrder);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

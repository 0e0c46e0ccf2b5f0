using System.Globalization;
using System.Text.Json.Serialization;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>Why a request under <c>/account</c> was rejected.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Code">Stable; the pages choose their translation by it.</param>
/// <param name="Reason">In English.</param>
internal sealed record Refusal([property: JsonIgnore] int Status, string Code, string Reason)
{
    public static readonly Refusal Unavailable = new(
        Status503ServiceUnavailable,
        "Unavailable",
        "The accounts cannot be reached now. Try again in a moment."
    );

    public static readonly Refusal SignedOut = new(Status401Unauthorized, "NoUser", "Sign in first.");

    public static readonly Refusal NoAccount = new(
        Status404NotFound,
        "UnknownUser",
        "This server has no account of that name."
    );

    public static readonly Refusal NoPassword = new(
        Status409Conflict,
        "NoPassword",
        "This account is signed in by another service, and has no password here."
    );

    [JsonIgnore]
    public TimeSpan Wait { get; private init; }

    public static Refusal Later(TimeSpan wait) =>
        new(
            Status429TooManyRequests,
            "TooManyTries",
            $"Too many tries. Wait {Math.Ceiling(wait.TotalSeconds):0} seconds, then try again."
        )
        {
            Wait = wait,
        };

    public static Refusal Taken(string name) =>
        new(Status409Conflict, "NameTaken", $"'{name}' is taken, or looks like a name that is. Choose another one.");

    public Task SendAsync(HttpContext context)
    {
        if (Wait > TimeSpan.Zero)
            context.Response.Headers.RetryAfter = Math.Ceiling(Wait.TotalSeconds)
                .ToString(CultureInfo.InvariantCulture);
        return Results.Json(this, AccountJson.Default.Refusal, statusCode: Status).ExecuteAsync(context);
    }
}

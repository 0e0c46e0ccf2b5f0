using System.Globalization;
using System.Text.Json.Serialization;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>The error response to a request under <c>/account</c>.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Code">A stable error code, by which the pages select a translation.</param>
/// <param name="Reason">The error message in English.</param>
internal sealed record Rejection([property: JsonIgnore] int Status, string Code, string Reason)
{
    public static readonly Rejection Unavailable = new(
        Status503ServiceUnavailable,
        "Unavailable",
        "The accounts cannot be reached now. Try again in a moment."
    );

    public static readonly Rejection SignedOut = new(Status401Unauthorized, "NoUser", "Sign in first.");

    public static readonly Rejection NoAccount = new(
        Status404NotFound,
        "UnknownUser",
        "This server has no account of that name."
    );

    public static readonly Rejection NoPassword = new(
        Status409Conflict,
        "NoPassword",
        "This account signs in through an external provider, and has no password here."
    );

    /// <summary>The value of the <c>Retry-After</c> header; zero for none.</summary>
    [JsonIgnore]
    public TimeSpan Wait { get; private init; }

    public static Rejection TooManyTries(TimeSpan wait) =>
        new(
            Status429TooManyRequests,
            "TooManyTries",
            $"Too many attempts. Wait {Math.Ceiling(wait.TotalSeconds):0} seconds, then try again."
        )
        {
            Wait = wait,
        };

    public static Rejection NameTaken(string name) =>
        new(Status409Conflict, "NameTaken", $"'{name}' is taken, or looks like a name that is. Choose another one.");

    public Task SendAsync(HttpContext context)
    {
        if (Wait > TimeSpan.Zero)
            context.Response.Headers.RetryAfter = Math.Ceiling(Wait.TotalSeconds)
                .ToString(CultureInfo.InvariantCulture);
        return Results.Json(this, AccountJson.Default.Rejection, statusCode: Status).ExecuteAsync(context);
    }
}

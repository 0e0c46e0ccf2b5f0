using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace ActorCluster.Gateway;

/// <summary>
/// The exception that ends a <see cref="UserCall"/> with a rejection. The HTTP API reports it as problem details (RFC
/// 9457).
/// </summary>
/// <param name="rejection">The rejection, with an error code of the client protocol.</param>
internal sealed class ApiProblem(Rejection rejection) : Exception(rejection.Message)
{
    public ApiProblem(string code, string message)
        : this(new Rejection(code, message)) { }

    public Rejection Rejection => rejection;

    private int Status =>
        rejection.Code switch
        {
            Rejection.BadCommand or "BadRoomName" or "DataTooDeep" or "TextTooLong" or "FileEmpty" or "FileCutOff" =>
                400,
            "NoUser" or "Expired" => 401,
            "ForeignOrigin"
            or "NotInRoom"
            or "NotAllowed"
            or "NotInvited"
            or "Removed"
            or "NotHost"
            or "Locked"
            or "Blocked"
            or "NotOnStage" => 403,
            "NoSuchMessage" or "NoSuchFile" or "NobodyThere" or "UnknownUser" or "NotFound" => 404,
            "PreconditionFailed" => 412,
            "DataTooLarge" or "BodyTooLarge" or "FileTooLarge" => 413,
            "NotJson" => 415,
            "BadRange" => 416,
            "Filtered" or "IdUsed" => 422,
            "Busy" or "TooManyFiles" => 429,
            "Faulted" or "FileDamaged" => 500,
            "NotHosted" => 501,
            "Unavailable" or "StoreUnavailable" or "Timeout" or "NotSupported" or "FilterFailed" or "Full" => 503,
            _ => 409,
        };

    public static ApiProblem Invalid(string message) => new(Rejection.BadCommand, message);

    /// <summary>
    /// Converts an exception to a problem. Returns null if the exception is unexpected and indicates a bug.
    /// </summary>
    public static ApiProblem? From(Exception cause) =>
        cause switch
        {
            ApiProblem problem => problem,
            CallFailedException { Kind: CallFailure.IdUsed } => new(
                "IdUsed",
                "This idempotency key was used for another request to this room. Give each request its own."
            ),
            _ => Failures.ToRejection(cause) switch
            {
                null => null,
                { RetryAfterMs: Failures.AnyRetryDelay } failure => Retryable(failure.Code, failure.Message),
                var failure => new(failure),
            },
        };

    /// <summary>Creates a problem that tells the client to retry after one second.</summary>
    public static ApiProblem Retryable(string code, string message) =>
        new(new Rejection(code, message) { RetryAfterMs = 1_000 });

    public async Task WriteAsync(HttpResponse response)
    {
        response.StatusCode = Status;
        response.ContentType = "application/problem+json";
        if (Status == StatusCodes.Status401Unauthorized)
            response.Headers.WWWAuthenticate = "Bearer";
        if (rejection.RetryAfterMs is { } ms)
        {
            response.Headers.RetryAfter = ((ms + 999) / 1_000).ToString(CultureInfo.InvariantCulture);
            response.Headers.Append("Access-Control-Expose-Headers", "Retry-After");
        }
        await response
            .Body.WriteAsync(
                ServerFrames.Write(json =>
                {
                    json.WriteString("title", ReasonPhrases.GetReasonPhrase(Status));
                    json.WriteNumber("status", Status);
                    json.WriteString("detail", rejection.Message);
                    json.WriteString("code", rejection.Code);
                    json.WriteBoolean("retry", rejection.RetryAfterMs is not null);
                    if (rejection.RetryAfterMs is { } delay)
                        json.WriteNumber("afterMs", delay);
                    if (rejection.Starts is { } starts)
                        json.WriteNumber("starts", starts.ToUnixTimeMilliseconds());
                })
            )
            .ConfigureAwait(false);
    }
}

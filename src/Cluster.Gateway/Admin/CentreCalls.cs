using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Storage;
using ActorCluster.Users;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway.Centre;

/// <summary>Serves the views and actions of the control centre (the operators' web page) over HTTP.</summary>
/// <remarks>
/// The status is 200 for success, 400 for an invalid request, 409 if an action was not carried out, 415 if the body is
/// not JSON, and 503 if the database or another node did not respond, so that the result is unknown.
/// </remarks>
internal static class CentreCalls
{
    /// <summary>The body size limit, which allows for the longest job input with every character escaped.</summary>
    private const int BodyBytesMax = 400_000;

    public static Task LinksAsync(HttpContext context)
    {
        var links = context.RequestServices.GetRequiredService<IOptions<ClusterGatewayOptions>>().Value.CentreLinks;
        var listed = new JsonArray([
            .. links.Select(link => new JsonObject { ["title"] = link.Key, ["url"] = link.Value }),
        ]);
        return SendAsync(context, StatusCodes.Status200OK, new() { ["links"] = listed });
    }

    public static Task ViewAsync(HttpContext context, IOperator cluster) => HandleErrorsAsync(context, async name =>
        {
            var arguments = new AdminArguments(context.Request.Query.ToDictionary(q => q.Key, q => (string?)q.Value));
            await SendAsync(
                    context,
                    StatusCodes.Status200OK,
                    await cluster.ViewAsync(name, arguments).ConfigureAwait(false)
                )
                .ConfigureAwait(false);
        });

    public static Task ActAsync(HttpContext context, IOperator cluster, string caller) =>
        !context.Request.HasJsonContentType()
            ? SendOutcomeAsync(
                context,
                StatusCodes.Status415UnsupportedMediaType,
                new Outcome(false, "Send the body as application/json.")
            )
            : HandleErrorsAsync(context, async name =>
            {
                var body = await OperatorRoute
                    .ReadAsync(context, OperatorJson.Default.DictionaryStringJsonElement, BodyBytesMax)
                    .ConfigureAwait(false)
                    ?? throw new ArgumentException($"Send a JSON object of {BodyBytesMax} bytes at most.");
                var outcome = await cluster
                    .ActAsync(
                        caller,
                        name,
                        new AdminArguments(body.ToDictionary(field => field.Key, field => TextOf(field.Value)))
                    )
                    .ConfigureAwait(false);
                await SendOutcomeAsync(
                        context,
                        outcome.Done ? StatusCodes.Status200OK : StatusCodes.Status409Conflict,
                        outcome
                    )
                    .ConfigureAwait(false);
            });

    /// <summary>
    /// Streams the data of the user in the query parameter <c>of</c> as a ZIP file. If the export fails after the
    /// response has started, the connection is aborted.
    /// </summary>
    public static Task ExportAsync(HttpContext context, string caller) => HandleErrorsAsync(context, async _ =>
        {
            var arguments = new AdminArguments(context.Request.Query.ToDictionary(q => q.Key, q => (string?)q.Value));
            var user = UserDataClient.ValidateId(arguments.Exact("of"));
            var users = context.RequestServices.GetRequiredService<UserDataClient>();
            if (arguments["check"] == "true")
            {
                // A page cannot read the error response of a download, so it first sends the same request with
                // check=true, which only tests that the user is known.
                await users.RequireKnownAsync(user, context.RequestAborted).ConfigureAwait(false);
                await SendOutcomeAsync(context, StatusCodes.Status200OK, new Outcome(true, $"{user} can be exported."))
                    .ConfigureAwait(false);
                return;
            }

            CentreFiles.SetHeaders(context, "application/zip");
            context.Response.ContentType = "application/zip";
            // Disable proxy buffering, because the export may send only a few bytes for minutes.
            context.Response.Headers["X-Accel-Buffering"] = "no";
            var attachment = new ContentDispositionHeaderValue("attachment");
            attachment.SetHttpFileName($"export-{user}.zip");
            context.Response.GetTypedHeaders().ContentDisposition = attachment;
            await users
                .ExportAsync(
                    caller,
                    user,
                    context.Response.BodyWriter.AsStream(leaveOpen: true),
                    context.RequestAborted
                )
                .ConfigureAwait(false);
        });

    public static Task SendOutcomeAsync(HttpContext context, int status, Outcome outcome) =>
        SendAsync(context, status, new() { ["done"] = outcome.Done, ["reason"] = outcome.Reason });

    public static Task SendAsync(HttpContext context, int status, JsonObject body)
    {
        context.Response.StatusCode = status;
        CentreFiles.SetHeaders(context, "application/json");
        return context.Response.WriteAsync(body.ToJsonString());
    }

    private static string? TextOf(JsonElement value)
    {
        try
        {
            return value.ValueKind == JsonValueKind.Null ? null : value.ToString();
        }
        catch (InvalidOperationException)
        {
            throw new ArgumentException("The body contains invalid text; send UTF-8.");
        }
    }

    /// <summary>
    /// Calls a handler with the route's <c>name</c> value, and converts expected exceptions to error responses.
    /// </summary>
    private static async Task HandleErrorsAsync(HttpContext context, Func<string, Task> serve)
    {
        try
        {
            await serve(context.Request.RouteValues["name"] as string ?? "").ConfigureAwait(false);
        }
        catch (UnknownUserException unknown)
        {
            context.Response.Headers.Remove(HeaderNames.ContentDisposition);
            var body = new JsonObject
            {
                ["done"] = false,
                ["code"] = UnknownUserException.Code,
                ["reason"] = unknown.Message,
            };
            await SendAsync(context, StatusCodes.Status400BadRequest, body).ConfigureAwait(false);
        }
        catch (Exception cause)
            when (!context.Response.HasStarted
                && cause is ArgumentException or StoreUnavailableException or JobException or CallFailedException
            )
        {
            var status =
                cause is ArgumentException ? StatusCodes.Status400BadRequest : StatusCodes.Status503ServiceUnavailable;
            await SendOutcomeAsync(
                    context,
                    status,
                    new Outcome(
                        false,
                        cause is StoreUnavailableException
                            ? $"The database is unavailable: {cause.Message}"
                            : cause.Message
                    )
                )
                .ConfigureAwait(false);
        }
    }
}

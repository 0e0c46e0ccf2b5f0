using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using ActorCluster.Users;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway.Centre;

/// <summary>Views and actions over HTTP: 200; 400 it cannot be asked so; 409 it was not done; 503 nobody can tell now.</summary>
internal static class CentreCalls
{
    /// <summary>A job's input at its longest, with each character escaped.</summary>
    private const int BodyBytesMax = 400_000;

    public static Task LinksAsync(HttpContext context)
    {
        var links = context.RequestServices.GetRequiredService<IOptions<ClusterGatewayOptions>>().Value.CentreLinks;
        var listed = new JsonArray([
            .. links.Select(link => new JsonObject { ["title"] = link.Key, ["url"] = link.Value }),
        ]);
        return SendAsync(context, StatusCodes.Status200OK, new() { ["links"] = listed });
    }

    public static Task ViewAsync(HttpContext context, IOperator cluster) => TryAsync(context, async name =>
        {
            var asked = new Asked(context.Request.Query.ToDictionary(q => q.Key, q => (string?)q.Value));
            await SendAsync(
                    context,
                    StatusCodes.Status200OK,
                    await cluster.ViewAsync(name, asked).ConfigureAwait(false)
                )
                .ConfigureAwait(false);
        });

    public static Task ActAsync(HttpContext context, IOperator cluster, string who) =>
        !context.Request.HasJsonContentType()
            ? AnswerAsync(
                context,
                StatusCodes.Status415UnsupportedMediaType,
                new Outcome(false, "Send the body as application/json.")
            )
            : TryAsync(context, async name =>
            {
                var body = await OperatorRoute
                    .ReadAsync(context, OperatorJson.Default.DictionaryStringJsonElement, BodyBytesMax)
                    .ConfigureAwait(false)
                    ?? throw new ArgumentException($"Send an object of JSON, {BodyBytesMax} bytes at most.");
                var outcome = await cluster
                    .ActAsync(who, name, new Asked(body.ToDictionary(field => field.Key, field => TextOf(field.Value))))
                    .ConfigureAwait(false);
                await AnswerAsync(
                        context,
                        outcome.Done ? StatusCodes.Status200OK : StatusCodes.Status409Conflict,
                        outcome
                    )
                    .ConfigureAwait(false);
            });

    /// <summary>A user's data as a ZIP file. If it fails half-way, the connection is broken off.</summary>
    public static Task ExportAsync(HttpContext context, string who) => TryAsync(context, async _ =>
        {
            var asked = new Asked(context.Request.Query.ToDictionary(q => q.Key, q => (string?)q.Value));
            var user = ChatNames.User(asked.Needed("of"));
            var users = context.RequestServices.GetRequiredService<UserDataClient>();
            if (asked["check"] == "true")
            {
                // A page cannot read the answer to a download, so it asks first.
                await users.RequireKnownAsync(user, context.RequestAborted).ConfigureAwait(false);
                await AnswerAsync(context, StatusCodes.Status200OK, new Outcome(true, $"{user} can be exported."))
                    .ConfigureAwait(false);
                return;
            }

            CentreFiles.Begin(context, "application/zip");
            context.Response.ContentType = "application/zip";
            context.Response.Headers["X-Accel-Buffering"] = "no"; // It may send only a few bytes for minutes.
            var attachment = new ContentDispositionHeaderValue("attachment");
            attachment.SetHttpFileName($"export-{user}.zip");
            context.Response.GetTypedHeaders().ContentDisposition = attachment;
            await users
                .ExportAsync(who, user, context.Response.BodyWriter.AsStream(leaveOpen: true), context.RequestAborted)
                .ConfigureAwait(false);
        });

    public static Task AnswerAsync(HttpContext context, int status, Outcome outcome) =>
        SendAsync(context, status, new() { ["done"] = outcome.Done, ["reason"] = outcome.Reason });

    public static Task SendAsync(HttpContext context, int status, JsonObject answer)
    {
        context.Response.StatusCode = status;
        CentreFiles.Begin(context, "application/json");
        return context.Response.WriteAsync(answer.ToJsonString());
    }

    private static string? TextOf(JsonElement value)
    {
        try
        {
            return value.ValueKind == JsonValueKind.Null ? null : value.ToString();
        }
        catch (InvalidOperationException)
        {
            throw new ArgumentException("The body has a value that is no text; send UTF-8.");
        }
    }

    private static async Task TryAsync(HttpContext context, Func<string, Task> serve)
    {
        try
        {
            await serve(context.Request.RouteValues["name"] as string ?? "").ConfigureAwait(false);
        }
        catch (UnknownUserException unknown)
        {
            context.Response.Headers.Remove(HeaderNames.ContentDisposition);
            var answer = new JsonObject
            {
                ["done"] = false,
                ["code"] = UnknownUserException.Code,
                ["reason"] = unknown.Message,
            };
            await SendAsync(context, StatusCodes.Status400BadRequest, answer).ConfigureAwait(false);
        }
        catch (Exception cause)
            when (!context.Response.HasStarted
                && cause is ArgumentException or StoreUnavailableException or JobException or HostException
            )
        {
            var status =
                cause is ArgumentException ? StatusCodes.Status400BadRequest : StatusCodes.Status503ServiceUnavailable;
            await AnswerAsync(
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

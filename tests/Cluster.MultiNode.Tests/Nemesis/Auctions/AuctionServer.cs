using System.Text.Json;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.MultiNode.Tests.Nodes;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Lots = ActorCluster.Entities.IEntities<
    ActorCluster.MultiNode.Tests.Nemesis.Auctions.Lot,
    ActorCluster.MultiNode.Tests.Nemesis.Auctions.LotCommand,
    ActorCluster.MultiNode.Tests.Nemesis.Auctions.LotEvent
>;

namespace ActorCluster.MultiNode.Tests.Nemesis.Auctions;

/// <summary>
/// An application with lots as entities, which offers <c>SendAsync</c> and <c>ListenAsync</c> over HTTP.
/// </summary>
internal static class AuctionServer
{
    public const string Flag = "--Auctions=true";

    private static readonly TimeSpan s_heartbeat = TimeSpan.FromSeconds(1);

    public static Task<int> RunAsync(string[] arguments) => ClusterHost.RunAsync(arguments, given =>
        {
            var app = ChatServer.Build(given, "collab", (akka, settings) =>
                akka.WithClusterNode(settings.GetSection("Cluster"))
                    .WithEntities(LotRules.Kind, new LotRules())
                    .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
            );
            app.MapPost("/lots/{id}", SendAsync);
            app.MapGet("/lots/{id}", ListenAsync);
            return app;
        });

    private static async Task<IResult> SendAsync(string id, string user, Guid once, HttpContext http, Lots lots)
    {
        var command = await http.Request.ReadFromJsonAsync<LotCommand>(LotRules.Json, http.RequestAborted);
        try
        {
            return Results.Json(await lots.SendAsync(id, command!, user, once, http.RequestAborted), LotRules.Json);
        }
        catch (EntityException failure)
        {
            var status = failure.IsTransient
                ? StatusCodes.Status503ServiceUnavailable
                : StatusCodes.Status422UnprocessableEntity;
            return Results.Text(failure.Message, statusCode: status);
        }
    }

    /// <summary>
    /// Writes a line for each event. Empty lines keep a watcher on a living node, so that a stream that is stuck is
    /// found.
    /// </summary>
    private static async Task ListenAsync(
        string id,
        long after,
        HttpContext http,
        Lots lots,
        IHostApplicationLifetime lifetime
    )
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(
            http.RequestAborted,
            lifetime.ApplicationStopping
        );
        await using var entries = lots.ListenAsync(id, after, end.Token).GetAsyncEnumerator();
        try
        {
            while (await WithHeartbeatsAsync(entries.MoveNextAsync().AsTask()))
            {
                var entry = new LotEntry(entries.Current.Seq, entries.Current.Event);
                await http.Response.WriteAsync(
                    JsonSerializer.Serialize(entry, LotRules.Json) + "\n",
                    CancellationToken.None
                );
            }
        }
        catch (OperationCanceledException)
        {
            // The watcher has left, or resumes on another node.
        }

        async Task<bool> WithHeartbeatsAsync(Task<bool> next)
        {
            while (await Task.WhenAny(next, Task.Delay(s_heartbeat, CancellationToken.None)) != next)
                await http.Response.WriteAsync("\n", CancellationToken.None);
            return await next;
        }
    }
}

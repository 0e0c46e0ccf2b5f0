using System.Net.WebSockets;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.SignalR;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>
/// What people would build instead: SignalR over Redis, perhaps with a row for each message; and a WebSocket with
/// nothing behind it.
/// </summary>
internal static class WebNode
{
    public const string Command = "--web";
    public const string BackplaneCommand = "--backplane";

    /// <summary>Says its URL, and serves until its standard input ends. An empty setting is left out.</summary>
    public static Task ServeAsync(string redis, string postgres) =>
        ServeAsync(hubs =>
        {
            if (redis.Length > 0)
                hubs.AddStackExchangeRedis(redis);
            if (postgres.Length > 0)
                hubs.Services.AddSingleton(
                    NpgsqlDataSource.Create(
                        $"{postgres};Maximum Pool Size=64;Max Auto Prepare=4;No Reset On Close=true"
                    )
                );
        });

    /// <summary>The same hub over our backplane, in a cluster with Akka.NET's default settings.</summary>
    public static Task ServeOnClusterAsync(int link, int seed) => ServeAsync(hubs => AddBackplane(hubs, link, seed));

    public static void AddBackplane(ISignalRServerBuilder hubs, int link, int seed) =>
        hubs.AddClusterBackplane()
            .Services.AddAkka("bench", akka =>
                akka.AddHocon("akka.stdout-loglevel = OFF", HoconAddMode.Prepend)
                    .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
                    .WithRemoting("127.0.0.1", link)
                    .WithClustering(new ClusterOptions { SeedNodes = [$"akka.tcp://bench@127.0.0.1:{seed}"] })
                    .WithClusterBackplane()
            );

    private static async Task ServeAsync(Action<ISignalRServerBuilder> scaleOut)
    {
        var builder = WebApplication.CreateBuilder(["--urls", "http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        scaleOut(
            builder
                .Services.AddSignalR()
                .AddJsonProtocol(json =>
                    json.PayloadSerializerOptions.TypeInfoResolver = new DefaultJsonTypeInfoResolver()
                )
        );
        await using var app = builder.Build();
        app.UseWebSockets();
        app.MapHub<ChatHub>("/hub");
        app.Map("/bare", (RequestDelegate)EchoAsync);
        await app.StartAsync().ConfigureAwait(false);
        Console.WriteLine(app.Urls.First());
        await Console.In.ReadToEndAsync().ConfigureAwait(false);
    }

    private static async Task EchoAsync(HttpContext context)
    {
        using var socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);
        var buffer = new byte[256].AsMemory();
        while (
            await socket.ReceiveAsync(buffer, default).ConfigureAwait(false)
                is { MessageType: WebSocketMessageType.Text } frame
        )
            await socket
                .SendAsync(buffer[..frame.Count], frame.MessageType, frame.EndOfMessage, default)
                .ConfigureAwait(false);
    }

    private sealed class ChatHub(NpgsqlDataSource? store = null) : Hub
    {
        public Task Join(string room) => Groups.AddToGroupAsync(Context.ConnectionId, room);

        public async Task Say(string room, string text)
        {
            var user = Context.GetHttpContext()!.Request.Query["user"].ToString();
            if (store is not null)
            {
                await using var insert = store.CreateCommand("INSERT INTO said(room, name, text) VALUES($1, $2, $3)");
                foreach (var value in (string[])[room, user, text])
                    insert.Parameters.AddWithValue(value);
                await insert.ExecuteNonQueryAsync().ConfigureAwait(false);
            }
            await Clients.Group(room).SendAsync("Said", room, user, text).ConfigureAwait(false);
        }
    }
}

using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.MultiNode.Tests.Nodes;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nemesis.Orders;

/// <summary>An application that places orders directly, and by transactions of its own.</summary>
internal static class OrderServer
{
    public const string Flag = "--Orders=true";

    public static Task<int> RunAsync(string[] arguments) => ClusterHost.RunAsync(arguments, given =>
        {
            var app = ChatServer.Build(given, "collab", (akka, settings) =>
                akka.WithClusterNode(settings.GetSection("Cluster"))
                    .WithEntities(OrderRules.Kind, new OrderRules())
                    .WithEntities(LedgerRules.Kind, new LedgerRules())
                    .WithJob<Approval>(OrderRules.Job)
                    .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
            );
            var database = app.Configuration["Cluster:Store:Postgres"]!;
            app.MapPost("/shop", (IChatRooms rooms) => StatusOfAsync(rooms.CreateAsync(OrderRules.Room, "clerk")));
            app.MapPost(
                "/orders/{number}",
                (int number, long deadline, IEntities<Order, Step, Step> orders, IEffects effects) =>
                    StatusOfAsync(
                        number % 3 == 0
                            ? PlaceByTransactionAsync(database, effects, number, PlanOf(number, deadline))
                            : orders.SendAsync(IdOf(number), PlanOf(number, deadline), once: Guid.AllBitsSet)
                    )
            );
            return app;
        });

    public static string IdOf(int number) => $"order-{number}";

    public static bool IsRolledBack(int number) => number % 30 == 0;

    /// <summary>A hundred orders share their articles and accounts, which run out towards the end.</summary>
    private static Step PlanOf(int number, long deadline)
    {
        var random = new Random(number);
        Booking[] needs =
        [
            new($"stock-a{number / 100}", -random.Next(1, 8)),
            new($"stock-b{number / 100}", -random.Next(1, 8)),
            new($"money-{number / 100}.{number % 5}", -random.Next(1, 40)),
        ];
        return new(StepKind.Place, needs, DateTimeOffset.FromUnixTimeMilliseconds(deadline));
    }

    private static async Task PlaceByTransactionAsync(string database, IEffects effects, int number, Step plan)
    {
        await using var connection = new NpgsqlConnection($"{database};Pooling=false;Timeout=3;Command Timeout=3");
        await connection.OpenAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        // The timeout frees the row of a node that is frozen or cut off.
        await using var insert = new NpgsqlCommand(
            $"SET LOCAL idle_in_transaction_session_timeout = 3000; INSERT INTO actorcluster.placed VALUES({number}) ON CONFLICT DO NOTHING",
            connection
        );
        if (await insert.ExecuteNonQueryAsync() == 1)
            await effects.AddAsync(transaction, [Effect.Send(OrderRules.Kind, IdOf(number), plan)]);
        if (!IsRolledBack(number))
            await transaction.CommitAsync();
    }

    private static async Task<IResult> StatusOfAsync(Task call)
    {
        try
        {
            await call;
            return Results.NoContent();
        }
        catch (Exception cause)
            when (cause is EntityException or ChatRoomException or NpgsqlException or InvalidOperationException)
        {
            return Results.Text(cause.Message, statusCode: StatusCodes.Status503ServiceUnavailable);
        }
    }

    private sealed class Approval : IJob
    {
        public async Task<string> RunAsync(JobRun run, CancellationToken stop)
        {
            await Task.Delay(50, stop);
            return run.Input.EndsWith('7') ? "no" : "yes";
        }
    }
}

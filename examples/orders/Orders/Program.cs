using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Diagnostics;
using Orders;
using IOrders = ActorCluster.Entities.IEntities<Orders.Order, Orders.OrderCommand, Orders.OrderEvent>;
using IStock = ActorCluster.Entities.IEntities<Orders.Stock, Orders.StockCommand, Orders.StockChanged>;

return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
    builder.Services.AddClusterGateway();
    builder.Services.AddAkka("orders", akka =>
        akka.WithClusterNode(builder.Configuration.GetSection("Cluster"))
            .WithChatRooms()
            .WithEntities("order", new OrderRules())
            .WithEntities("stock", new StockRules())
            .WithJob<Charge>("charge")
            .WithJob<Refund>("refund")
    );

    // For a trial only: these routes need no sign-in, and show their errors as plain text.
    var app = builder.Build();
    app.UseExceptionHandler(
        new ExceptionHandlerOptions
        {
            StatusCodeSelector = error =>
                error switch
                {
                    ArgumentException => 400, // An invalid id.
                    EntityException { IsTransient: true } => 503,
                    _ => 500,
                },
            ExceptionHandler = http =>
                Results.Text(http.Features.Get<IExceptionHandlerFeature>()!.Error.Message).ExecuteAsync(http),
        }
    );
    app.MapClusterHealth();
    app.MapPost("/stock/{id}", (IStock stock, string id, int count, int price) =>
        stock.SendAsync(id, new Supply(count, price))
    );
    app.MapGet("/stock/{id}", (IStock stock, string id) => stock.GetAsync(id));
    app.MapPut("/orders/{id}", (IOrders orders, string id, string customer, string article, int count) =>
        orders.SendAsync(id, new Place(article, count), customer)
    );
    app.MapGet("/orders/{id}", (IOrders orders, string id) => orders.GetAsync(id));
    app.MapGet("/customers/{id}/open", (IOrders orders, string id, string? after) =>
        orders.FindAsync($"open/{id}", after)
    );
    app.MapPut("/news", (IChatRooms rooms) => rooms.CreateAsync(OrderRules.News, "clerk"));
    app.MapGet("/news", async (IChatRooms rooms) =>
        (await rooms.HistoryAsync(OrderRules.News, after: 1)).Select(entry => entry.Text)
    );
    return app;
});

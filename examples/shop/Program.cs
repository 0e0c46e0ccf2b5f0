using System.Security.Claims;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Users;
using Akka.Hosting;
using Shop;

return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    var tokens = new Tokens(builder.Configuration["TokenKey"]!);
    builder.WebHost.UseStaticWebAssets();
    builder.Services.AddAuthentication().AddJwtBearer(jwt => jwt.TokenValidationParameters = tokens.Validation);
    builder.Services.AddAuthorization();
    builder.Services.AddSingleton<IUserDirectory, People>();
    builder.Services.AddClusterGateway(gateway => gateway.UserIdClaim = "sub");
    builder.Services.AddAkka("shop", akka =>
        akka.WithClusterNode(builder.Configuration.GetSection("Cluster")).WithPresence().WithChatRooms()
    );

    var app = builder.Build();
    app.UseFileServer();
    app.MapClusterGateway("/ws").RequireAuthorization();
    app.MapClusterHealth();

    // Stands for your identity provider. It asks for no password.
    app.MapGet("/token", (string user) =>
        People.Names.TryGetValue(user, out var name) ? Results.Text(tokens.Issue(user, name)) : Results.Unauthorized()
    );

    app.MapPost("/orders", async (ClaimsPrincipal caller, IChatRooms rooms) =>
        {
            var customer = caller.FindFirstValue(ClaimTypes.NameIdentifier)!;
            var order = new
            {
                id = Guid.NewGuid(),
                article = "Espresso machine",
                total = 249.00m,
            };
            var card = new ChatMessage($"Ordered: {order.article}")
            {
                Type = "order",
                Data = JsonSerializer.SerializeToElement(order),
            };
            var room = RoomName.Direct(customer, People.Support);
            await rooms.JoinAsync(room, customer);
            await rooms.PostSystemMessageAsync(room, card, once: order.id);
            return order;
        })
        .RequireAuthorization();
    return app;
});

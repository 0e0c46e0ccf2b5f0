using ActorCluster.ChatRooms;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;
using LinqToDB;
using Shop;

var builder = WebApplication.CreateBuilder(args);
var settings = builder.Configuration;

builder.Services.AddClusterGateway();
builder.Services.AddAkka("shop", akka => akka
    // The application's own cluster, as it was before.
    .WithRemoting("127.0.0.1", settings.GetValue("Port", 4053))
        .WithClustering(
            new() { SeedNodes = [$"akka.tcp://shop@127.0.0.1:{settings.GetValue("Seed", 4053)}"], Roles = ["chat"] }
        )
        .WithSqlPersistence("Data Source=shop.db", ProviderName.SQLiteMS)
        // What ActorCluster adds. Its tables go into shop.db.
        .WithChatRooms(role: "chat")
        .WithPresence(role: "chat")
        .WithSingletonActor<Cashier>("cashier", (term, _) => Props.Create(() => new Cashier(term.Token))));

var app = builder.Build();
app.UseWebSockets();
app.MapClusterGateway("/ws"); // Takes the user from HttpContext.User: add your authentication before it.
app.MapClusterHealth();
app.MapPost("/rooms/{room}", async (IChatRooms rooms, string room, string text) =>
{
    await rooms.JoinAsync(room, "clerk");
    return await rooms.SayAsync(room, "clerk", text);
});
app.MapGet("/rooms/{room}", (IChatRooms rooms, string room) => rooms.HistoryAsync(room));
app.MapGet("/cashier", (IRequiredActor<Cashier> cashier) =>
    cashier.ActorRef.Ask<string>("who", TimeSpan.FromSeconds(10))
);
app.Run();

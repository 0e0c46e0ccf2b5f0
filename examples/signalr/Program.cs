using ActorCluster.SignalR;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.SignalR;
using Online;

var builder = WebApplication.CreateBuilder(args);
var seed = builder.Configuration.GetValue("Seed", 4053);
builder.WebHost.UseStaticWebAssets();
builder.Services.AddRazorComponents().AddInteractiveServerComponents();
builder.Services.AddSingleton<IUserIdProvider, UserFromQuery>();
builder.Services.AddSignalR().AddClusterBackplane();
builder.Services.AddAkka("online", akka =>
    akka.WithRemoting("localhost", builder.Configuration.GetValue("Port", seed))
        .WithClustering(new() { SeedNodes = [$"akka.tcp://online@localhost:{seed}"] })
        .WithClusterBackplane()
);

var app = builder.Build();
app.UseAntiforgery();
app.MapStaticAssets();
app.MapHub<LobbyHub>("/lobby");
app.MapRazorComponents<App>().AddInteractiveServerRenderMode();
app.Run();

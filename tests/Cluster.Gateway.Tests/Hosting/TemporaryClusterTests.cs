using System.Net;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Client;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

public sealed class TemporaryClusterTests
{
    [Theory]
    [InlineData("host")]
    [InlineData("plain")]
    public async Task Two_tests_in_turn_start_empty_and_leave_no_files(string run)
    {
        foreach (var user in (string[])["ann", "bob"])
        {
            string folder;
            await using (var factory = new ChatFactory(web => web.UseSetting("Run", run)))
            {
                await SayAsync(factory, user);
                Assert.Equal([user], await SpeakersAsync(factory));
                folder = factory.Services.GetRequiredService<IConfiguration>()["Cluster:Data"]!;
                Assert.True(File.Exists(Path.Combine(folder, "cluster.db")));
            }
            Assert.False(Directory.Exists(folder));
        }
    }

    [Fact]
    public async Task Two_tests_at_once_do_not_see_each_other()
    {
        await using ChatFactory first = new(),
            second = new();

        await Task.WhenAll(Task.Run(() => SayAsync(first, "ann")), Task.Run(() => SayAsync(second, "bob")));

        Assert.Equal(["ann"], await SpeakersAsync(first));
        Assert.Equal(["bob"], await SpeakersAsync(second));
    }

    [Fact]
    public async Task WithWebHostBuilder_on_a_running_factory_gives_another_cluster_whose_services_stop_once()
    {
        var service = new ScopedOnStop();
        await using var first = new ChatFactory();
        await SayAsync(first, "ann");

        var second = first.WithWebHostBuilder(web =>
            web.ConfigureServices(services => services.AddSingleton(service.In))
        );
        await SayAsync(second, "bob");
        Assert.Equal(["bob"], await SpeakersAsync(second));
        await second.DisposeAsync();

        Assert.Equal(1, service.Stops);
        Assert.Equal(["ann"], await SpeakersAsync(first));
    }

    [Fact]
    public async Task The_applications_database_is_replaced_from_any_source_and_a_later_setting_of_the_test_counts()
    {
        using var folder = new TempFolder();
        File.WriteAllText(
            folder.At("last.ini"),
            "[Cluster]\nStore:PostgresFile=missing\nSecretFile=missing\nNode:Link=nowhere"
        );
        await using var factory = new ChatFactory(web =>
            web.UseSetting("LastSource", folder.At("last.ini"))
                .UseSetting("Cluster:Store:Sqlite", folder.At("cluster.db"))
        );

        await SayAsync(factory, "ann");

        Assert.Equal(1L, folder.Execute("SELECT count(*) FROM ac_store"));
    }

    [Fact]
    public async Task Nothing_reaches_outside_unless_the_test_sets_it()
    {
        using var folder = new TempFolder();
        File.WriteAllText(
            folder.At("last.ini"),
            $"""
            [Cluster]
            Webhooks:crm:Url=http://127.0.0.1:{TestPorts.Next()}/
            Webhooks:crm:Secret=the secret of the real webhook
            Notify:Mail:To=ops@example.com
            Notify:Mail:Server=smtp://127.0.0.1:{TestPorts.Next()}
            Backup:Folder={folder.At("backups")}
            Files:Store=folder
            Files:Folder={folder.At("files")}
            Files:MaxSize=3 MB
            """
        );
        await using var factory = new ChatFactory(web =>
            web.UseSetting("LastSource", folder.At("last.ini"))
                .UseSetting("Cluster:Webhooks:test:Url", $"http://127.0.0.1:{TestPorts.Next()}/")
                .UseSetting("Cluster:Webhooks:test:Secret", "the secret of the test's webhook")
        );

        var options = factory.Services.GetRequiredService<ActorCluster.Hosting.OptionsFeature>().Options;

        Assert.Equal(["test"], options.Webhooks.Keys);
        Assert.Equal(
            ("", "", "", "3 MB"),
            (options.Notify.Mail.To, options.Backup.Folder, options.Files.Folder, options.Files.MaxSize)
        );
    }

    [Fact]
    public async Task With_Kestrel_the_client_library_connects()
    {
        await using var factory = new ChatFactory(web => web.UseUrls("http://127.0.0.1:0"));
        factory.UseKestrel();
        using var http = factory.CreateClient();
        var token = await TokenAsync(http, "ann");
        await using var client = new ClusterClient(
            new() { Hosts = [http.BaseAddress!], AccessToken = _ => new(token) }
        );

        await client.ConnectAsync();
        await client.JoinAsync("lobby");
        await client.SayAsync("lobby", "Hello");

        Assert.Equal(["ann"], await SpeakersAsync(factory));
    }

    [Fact]
    public async Task A_background_service_that_starts_before_the_node_gets_its_answer()
    {
        await using var factory = new ChatFactory(web =>
            web.UseSetting("Cluster:Limits:AskTimeout", "1 min")
                .ConfigureServices(services =>
                    services.Insert(0, ServiceDescriptor.Singleton<IHostedService, Greeter>())
                )
        );

        await factory.Services.GetServices<IHostedService>().OfType<Greeter>().Single().ExecuteTask!;

        Assert.Equal(["clerk"], await SpeakersAsync(factory));
    }

    [Fact]
    public async Task An_exception_of_the_applications_start_reaches_the_test()
    {
        await using var factory = new ChatFactory(web =>
            web.ConfigureServices(services =>
                services.AddSingleton<IHostedService>(_ => throw new IOException("No price list."))
            )
        );

        Assert.Equal("No price list.", Assert.Throws<IOException>(factory.CreateClient).Message);
    }

    private static async Task<string> TokenAsync(HttpClient http, string user)
    {
        using var answer = JsonDocument.Parse(await http.GetStringAsync($"/token?user={user}"));
        return answer.RootElement.GetProperty("accessToken").GetString()!;
    }

    private static async Task SayAsync(WebApplicationFactory<ChatServer.Program> factory, string user)
    {
        using var http = factory.CreateClient();
        http.DefaultRequestHeaders.Authorization = new("Bearer", await TokenAsync(http, user));
        using var text = new StringContent("""{"text":"Hello"}""", Encoding.UTF8, "application/json");
        Assert.Equal(HttpStatusCode.OK, (await http.PutAsync("/api/chat/rooms/lobby/members/me", null)).StatusCode);
        (await http.PostAsync("/api/chat/rooms/lobby/messages", text)).EnsureSuccessStatusCode();
    }

    private static async Task<IEnumerable<string>> SpeakersAsync(WebApplicationFactory<ChatServer.Program> factory) =>
        from entry in await factory.Services.GetRequiredService<IChatRooms>().HistoryAsync("lobby")
        where entry.Text == "Hello"
        select entry.User;

    private sealed class ChatFactory(Action<IWebHostBuilder>? more = null) : WebApplicationFactory<ChatServer.Program>
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            builder.UseTemporaryCluster().ConfigureLogging(logging => logging.ClearProviders());
            more?.Invoke(builder);
        }
    }

    private sealed class Greeter(IChatRooms rooms) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await rooms.JoinAsync("lobby", "clerk", stoppingToken);
            await rooms.SayAsync("lobby", "clerk", "Hello", cancel: stoppingToken);
        }
    }

    /// <summary>Fails if the host is disposed before its services have stopped.</summary>
    private sealed class ScopedOnStop : IHostedService
    {
        private IServiceProvider? _services;
        private int _stops;

        public int Stops => _stops;

        public IHostedService In(IServiceProvider services)
        {
            _services = services;
            return this;
        }

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public async Task StopAsync(CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref _stops);
            await Task.Yield();
            _services!.CreateScope().Dispose();
        }
    }
}

using System.Security.Cryptography;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway.Tests;

/// <summary>What docs/guide.md says of code that runs around the node's start.</summary>
public sealed class StartupCodeTests : IDisposable
{
    private const string Advice = "in a hosted service that is added after AddAkka";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Calls_after_Build_say_that_the_node_has_not_started_and_had_no_effect()
    {
        await using var app = TestApp.Builder(_folder, "--Cluster:Limits:AskTimeout=10ms").Build();
        var rooms = app.Services.GetRequiredService<IChatRooms>();

        var command = await Assert.ThrowsAsync<ChatRoomException>(() => rooms.CreateAsync("lobby", "clerk"));
        var read = await Assert.ThrowsAsync<ChatRoomException>(() => rooms.HistoryAsync("lobby"));
        var job = await Assert.ThrowsAsync<JobException>(() =>
            app.Services.GetRequiredService<IJobs>().FindAsync(Guid.NewGuid())
        );

        Assert.False(command.MayHaveTakenEffect);
        Assert.All<Exception>([command, read, job], failure => Assert.Contains(Advice, failure.Message));
    }

    [Fact]
    public async Task Protect_after_Build_names_its_cause_and_both_work_in_a_hosted_service()
    {
        var builder = TestApp.Builder(_folder);
        builder.Services.AddDataProtection().PersistKeysToCluster();
        builder.Services.AddHostedService<Lobby>();
        var app = builder.Build();
        var protector = app.Services.GetDataProtector("lobby");

        var early = Assert.Throws<CryptographicException>(() => protector.Protect("Welcome"));

        Assert.Contains(Advice, early.InnerException!.Message);
        await TestApp.RunAsync(app, async () =>
            Assert.Equal(
                "Welcome",
                protector.Unprotect((await app.Services.GetRequiredService<IChatRooms>().InfoAsync("lobby"))!.Topic)
            )
        );
    }

    [Fact]
    public async Task No_health_check_passes_until_the_hosted_services_have_started()
    {
        var slow = new SlowStart();
        var builder = TestApp.Builder(_folder);
        builder.Services.AddHostedService(_ => slow).AddHealthChecks().AddClusterNode();
        var app = builder.Build();
        app.MapClusterHealth();
        app.MapHealthChecks("/health");
        using var http = new HttpClient();
        var running = TestApp.RunAsync(app, async () => Assert.Equal("200 200 200 200", await StatusesAsync()));

        await slow.Began.Task;
        var whileStarting = await StatusesAsync();
        var acceptsClients = app.Services.GetRequiredService<ClusterGateway>().AcceptsClients;
        slow.MayEnd.SetResult();
        await running;

        Assert.Equal("200 503 503 503", whileStarting);
        Assert.True(acceptsClients, "A hosted service can connect to its own node.");

        async Task<string> StatusesAsync()
        {
            string[] paths = ["/health/live", "/health/ready", "/CAMServer/healthcheck", "/health"];
            var responses = await Task.WhenAll(paths.Select(path => http.GetAsync(app.Urls.Single() + path)));
            return string.Join(' ', responses.Select(response => (int)response.StatusCode));
        }
    }

    [Theory]
    [InlineData(":memory:")]
    [InlineData("Data Source=:memory:")]
    [InlineData("Data Source=chat;Mode=Memory;Cache=Shared")]
    public async Task An_in_memory_database_is_rejected(string value)
    {
        await using var app = TestApp.Builder(_folder, $"--Cluster:Store:Sqlite={value}").Build();

        var rejection = Assert.Throws<ClusterStartException>(app.Services.GetRequiredService<ClusterNode>);

        Assert.Contains("asks for an in-memory database", rejection.Message);
    }

    private sealed class SlowStart : IHostedService
    {
        public TaskCompletionSource Began { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource MayEnd { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task StartAsync(CancellationToken cancel)
        {
            Began.SetResult();
            return MayEnd.Task;
        }

        public Task StopAsync(CancellationToken cancel) => Task.CompletedTask;
    }

    private sealed class Lobby(IChatRooms rooms, IDataProtectionProvider keys) : IHostedService
    {
        public Task StartAsync(CancellationToken cancel) =>
            rooms.CreateAsync(
                "lobby",
                "clerk",
                topic: keys.CreateProtector("lobby").Protect("Welcome"),
                cancel: cancel
            );

        public Task StopAsync(CancellationToken cancel) => Task.CompletedTask;
    }
}

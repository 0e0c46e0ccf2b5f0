using System.Security.Cryptography;
using ActorCluster.ChatRooms;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway.Tests;

/// <summary>What docs/startup.md says of code that runs around the node's start.</summary>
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

    [Theory]
    [InlineData(":memory:", ":memory:")]
    [InlineData("Data Source=:memory:", ":memory:")]
    [InlineData("Data Source=chat;Mode=Memory;Cache=Shared", "chat")]
    public async Task An_in_memory_database_is_warned_of_with_the_file_that_is_used(string value, string file)
    {
        await using var app = TestApp.Builder(_folder, $"--Cluster:Store:Sqlite={value}").Build();

        var warning = Assert.Single(app.Services.GetRequiredService<ClusterNode>().SettingWarnings);

        Assert.Contains($"The data is kept in the file {Path.GetFullPath(file)}", warning);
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

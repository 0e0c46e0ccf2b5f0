using ActorCluster.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

/// <summary>A <c>WebApplicationFactory</c> with settings of the test's own, which the node rejects.</summary>
public sealed class RejectedFactoryTests : IAsyncDisposable
{
    private readonly TempFolder _folder = new();
    private readonly WebApplicationFactory<ChatServer.Program> _root = new();

    public async ValueTask DisposeAsync()
    {
        await _root.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public void Without_settings_the_start_throws_what_is_missing() =>
        Assert.Contains("Cluster:Store is empty", Assert.Throws<ClusterStartException>(_root.CreateClient).Message);

    [Fact]
    public async Task A_second_node_of_one_name_and_another_database_in_one_data_folder_each_throw_their_reason()
    {
        var first = On("first.db");
        first.CreateClient();

        var twin = Assert.Throws<ClusterStartException>(first.WithWebHostBuilder(_ => { }).CreateClient);
        await first.DisposeAsync();
        var other = Assert.Throws<ClusterStartException>(On("second.db").CreateClient);
        var plain = Assert.Throws<ClusterStartException>(
            On("third.db").WithWebHostBuilder(web => web.UseSetting("Run", "plain")).CreateClient
        );

        Assert.Contains("the name of a node that is running", twin.Message);
        Assert.All([other, plain], rejected =>
            Assert.Contains($"has used before (SQLite {_folder.At("first.db")})", rejected.Message)
        );
    }

    [Fact]
    public void A_deleted_database_is_named_once()
    {
        Directory.CreateDirectory(_folder.At("data"));
        File.WriteAllText(
            Path.Combine(_folder.At("data"), "store"),
            $"{Guid.NewGuid():n} SQLite {_folder.At("gone.db")}"
        );

        var rejected = Assert.Throws<ClusterStartException>(On("gone.db").CreateClient);

        Assert.Equal(78, rejected.ExitCode);
        Assert.Contains("that one was deleted or replaced", rejected.Message);
        Assert.Equal(2, rejected.Message.Split(_folder.At("gone.db")).Length);
    }

    private WebApplicationFactory<ChatServer.Program> On(string database) =>
        _root.WithWebHostBuilder(web =>
            web.ConfigureLogging(logging => logging.ClearProviders())
                .UseSetting("Cluster:Secret", "only for tests")
                .UseSetting("Cluster:Data", _folder.At("data"))
                .UseSetting("Cluster:Store:Sqlite", _folder.At(database))
        );
}

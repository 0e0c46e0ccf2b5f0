using ActorCluster.Common;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

/// <summary>Nodes that are started on a copy of a live cluster's database.</summary>
public sealed class CopyTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task With_the_clusters_secret_it_is_refused_and_with_another_it_stays_alone_and_warns()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output)
        {
            Settings = (name, options) => options.Secret = name == "carl" ? "a secret of its own" : options.Secret,
        };
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await net.JoinRoomsAsync(ann);
        foreach (var database in (string[])["one", "two"])
        {
            server.Execute($"CREATE DATABASE {database}");
            server.Copy(database);
        }

        var (bob, carl) = (
            net.Start("bob", $"{server.ConnectionString};Database=one"),
            net.Start("carl", $"{server.ConnectionString};Database=two")
        );

        Assert.Equal(ExitCodes.StoreMismatch, await bob.Ended.WaitAsync(TimeSpan.FromSeconds(30)));
        await net.NotedAsync("This node's database is a copy: ann runs at");
        await carl.ServesWithAsync();
        Assert.Contains(carl.Status.Findings, finding =>
            finding.Text.StartsWith("The database is a copy", StringComparison.Ordinal)
        );
        await net.SayInRoomsAsync(ann);
        Assert.Equal(["ann"], ann.Status.Members.Select(member => member.Name));
    }

    [Fact]
    public async Task It_is_refused_also_if_the_original_is_slow_to_answer()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        var copy = CopyOf(net, ann);
        ann.CutStore();

        var bob = net.Start("bob", copy);
        await net.NotedAsync("no heartbeat of ann");
        await Task.Delay(TimeSpan.FromSeconds(8)); // Longer than it waits where nothing listens.
        ann.HealStore();

        Assert.Equal(ExitCodes.StoreMismatch, await bob.Ended.WaitAsync(TimeSpan.FromSeconds(30)));
    }

    [Fact]
    public async Task One_on_a_copied_file_says_that_it_may_be_a_second_cluster()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await ann.StopAsync();

        var bob = net.Start("bob", CopyOf(net, ann));

        await bob.ServesWithAsync();
        Assert.Contains(bob.Status.Findings, finding =>
            finding.Text.Contains("these are two clusters", StringComparison.Ordinal)
        );
    }

    private static string CopyOf(TestNet net, TestNode node)
    {
        var copy = Path.Combine(Directory.CreateDirectory(Path.Combine(net.Folder, "copy")).FullName, "cluster.db");
        new TestStore(node.Node.Store).Execute($"VACUUM INTO '{copy}'");
        return copy;
    }
}

using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Tests.Hosting;

public sealed class ClusterOptionsTests
{
    private static readonly (string, string)[] s_good =
    [
        ("Node:Name", "camserver1"),
        ("Node:Link", "10.0.0.1:8091"),
        ("Node:Capacity", "0.5"),
        ("Store:Sqlite", "cluster.db"),
        ("Secret", "long enough, "),
        ("Limits:PassivateAfter", "00:00:05"),
        ("OnDown", "exit"),
    ];

    [Fact]
    public void Settings_are_read_whatever_their_case()
    {
        var options = Read(s_good);
        Assert.Equal(
            ("camserver1", 0.5, TimeSpan.FromSeconds(5), OnDown.Exit),
            (options.Node.Name, options.Node.Capacity, options.Limits.PassivateAfter, options.OnDown)
        );
    }

    [Theory]
    [InlineData(
        "Node:Nmae",
        "x",
        "Cluster:Node:Nmae is not a known setting; Cluster:Node has Bind, Capacity, Clients, DisableLan, FrozenMax, Link, "
            + "LinkHost, LinkPort, Mode, Name, Roles, Zone. Correct the name or remove it."
    )]
    [InlineData("Node:Capacity", "much", "Cluster:Node:Capacity is 'much'; give a number, for example 1.5.")]
    [InlineData("Node:Capacity", "NaN", "Cluster:Node:Capacity is NaN; give 0.01 to 100.")]
    [InlineData(
        "Node:Name",
        "cam server",
        "Cluster:Node:Name is 'cam server'; give 1 to 64 letters, digits, '-', '_' or '.', the first a letter or digit."
    )]
    [InlineData(
        "Node:Link",
        "0.0.0.0:8091",
        "Cluster:Node:Link is '0.0.0.0:8091'; other nodes dial this address, so give one that reaches this machine, for example 10.0.0.1:8091."
    )]
    [InlineData(
        "Node",
        "camserver1",
        "Cluster:Node has a value, but is a section: set the keys below it, for example Cluster:Node:Name."
    )]
    [InlineData("Data:Folder", "x", "Cluster:Data is a section here; give it a single value: a text.")]
    [InlineData(
        "Limits:PassivateAfter",
        "5 moons",
        "Cluster:Limits:PassivateAfter is '5 moons'; give a time such as 5s, 2 min, 48h, 365 days or 00:00:05."
    )]
    [InlineData("Limits:Connections", "1e9", "Cluster:Limits:Connections is '1e9'; give a whole number.")]
    [InlineData("OnDown", "1", "Cluster:OnDown is '1'; give Rejoin or Exit.")]
    [InlineData(
        "Store:Sqlite",
        "Host=db1;Password=geheim",
        "Cluster:Store:Sqlite is a PostgreSQL connection string. Move it to Cluster:Store:Postgres."
    )]
    [InlineData(
        "Secret",
        "short",
        "Cluster:Secret is shorter than 8 characters; give a long random text, for example the output of: openssl rand -hex 32"
    )]
    [InlineData("Hosts", "a,b,a", "Cluster:Hosts is 'a,b,a', which has 'a' 2 times; name each node once.")]
    [InlineData(
        "Store:Postgres",
        "Host=db1",
        "Cluster:Store has both Sqlite (cluster.db) and Postgres; a cluster has one database. Remove one."
    )]
    public void A_value_that_cannot_be_is_told_with_key_value_and_mend(string key, string value, string fault) =>
        Assert.Equal(
            fault,
            Assert
                .Throws<ClusterStartException>(() =>
                    Read([.. s_good.Where(s => !s.Item1.StartsWith(key + ":", StringComparison.Ordinal)), (key, value)])
                )
                .Message
        );

    [Fact]
    public void All_faults_are_told_at_once()
    {
        var refused = Assert.Throws<ClusterStartException>(() =>
            Read(("Node:Nmae", "x"), ("Node:Capacity", "much"), ("Node:Link", "here"), ("Retention:JournalRows", "5"))
        );

        Assert.Equal(64, refused.ExitCode);
        Assert.Equal(
            ["Node:Capacity", "Node:Nmae", "Store", "Node:Link", "Secret", "Retention:JournalRows"],
            refused
                .Message.Split('\n')
                .Select(line => line["Cluster:".Length..line.IndexOf(' ', StringComparison.Ordinal)])
        );
    }

    private static ClusterOptions Read(params (string Key, string Value)[] settings)
    {
        var akka = new AkkaConfigurationBuilder(new ServiceCollection(), "collab");
        return ClusterNode.GetOrAdd(akka.WithClusterNode(Section(settings))).Get<OptionsFeature>().Options;
    }

    private static IConfigurationSection Section((string Key, string Value)[] settings)
    {
        // The last of two wins, as where a command line stands behind a file.
        var values = settings.GroupBy(s => s.Key).ToDictionary(s => "Cluster:" + s.Key, s => (string?)s.Last().Value);
        return new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection("Cluster");
    }
}

using System.Text;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Tests.Admin;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Hosting;

/// <summary>Settings as people write them.</summary>
public sealed class TypedSettingsTests(ITestOutputHelper output) : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Theory]
    [InlineData("5s", "00:00:05")]
    [InlineData(" 2 min ", "00:02:00")]
    [InlineData("1.5 Hours", "01:30:00")]
    [InlineData("1h 30m", "01:30:00")]
    [InlineData("1 day", "1.00:00:00")]
    [InlineData("00:00:05", "00:00:05")]
    public void A_time_may_have_units(string typed, string meant) =>
        Assert.Equal(meant, $"{Read($$"""{"Limits":{"PassivateAfter":"{{typed}}"} }""").Limits.PassivateAfter}");

    [Fact]
    public void A_number_may_be_grouped_and_a_list_may_be_an_array()
    {
        var options = Read(
            """
            {"Limits":{"Connections":"20,000"},"Retention":{"JournalAge":"365 days"},"Hosts":["node1","node2"],
                "Origins":["https://a.example","https://b.example"],
             "Notify":{"Mail":{"To":["ann@example.com","bob@example.com"],"Server":"127.0.0.1"} } }
            """
        );
        Assert.Equal(
            (20_000, "node1,node2", "https://a.example,https://b.example", "ann@example.com,bob@example.com"),
            (options.Limits.Connections, options.Hosts, options.Origins, options.Notify.Mail.To)
        );
        Assert.Equal("node1,node2", Read("""{"Hosts":"node1;node2"}""").Hosts);
    }

    [Theory]
    [InlineData("SecretFile", "utf-8", "\n")]
    [InlineData("Secret_FILE", "utf-16", "\r\n")]
    public void A_secret_may_come_from_a_file(string key, string encoding, string lineEnd)
    {
        File.WriteAllText(_file, $"what the file{lineEnd}holds{lineEnd}", Encoding.GetEncoding(encoding));
        Assert.Equal("what the file\nholds", Read($$"""{"{{key}}":"{{FileInJson}}"}""").Secret);
    }

    [Theory]
    [InlineData("""{"Node":{"FrozenMax":"30"} }""", "Cluster:Node:FrozenMax is '30', which would be read as 30 days.")]
    [InlineData(
        """{"Retention":{"JournalAge":"48:00:00"} }""",
        "Cluster:Retention:JournalAge is '48:00:00', which would be read as 48 days."
    )]
    [InlineData(
        """{"Limits":{"PassivateAfter":"02:00"} }""",
        "Cluster:Limits:PassivateAfter is '02:00', which would be read as 2 hours and 0 minutes."
    )]
    [InlineData("""{"Secret":"FILE"}""", "Cluster:Secret is the path of a file.")]
    public void A_recognized_mistake_stops_the_start(string json, string error) =>
        Assert.StartsWith(
            error,
            Assert
                .Throws<ClusterStartException>(() => NodeOf(json.Replace("FILE", FileInJson, StringComparison.Ordinal)))
                .Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Any_text_is_a_value_or_none()
    {
        const string Alphabet = "0123456789.,:_ -smhdy";
        var random = new Random(21);
        var read = Enumerable
            .Range(0, 20_000)
            .Select(_ => new string(random.GetItems<char>(Alphabet, random.Next(25))))
            .Select((text, i) => TypedValues.Read(i % 2 == 0 ? typeof(TimeSpan) : typeof(int), text))
            .ToList();
        Assert.All(read, value => Assert.True(value is null or TimeSpan or int));
        Assert.Contains(read, value => value is TimeSpan);
    }

    [Fact]
    public async Task Operators_may_give_units_too()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob");

        await nodes.SetAsync("Jobs:Timeout=30m");
        await nodes[0].DoAsync("drain", "node=bob", "within=10m");

        await nodes[0].ShowsAsync("audit", "what", "drain bob within 00:10:00");
    }

    private string FileInJson => _file.Replace('\\', '/');

    public void Dispose() => File.Delete(_file);

    private static ClusterOptions Read(string json) => NodeOf(json).Get<OptionsFeature>().Options;

    private static ClusterNode NodeOf(string json)
    {
        var section = new ConfigurationBuilder()
            .AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes($$"""{"Cluster":{{json}}}""")))
            .Build()
            .GetSection("Cluster");
        return ClusterNode.GetOrAdd(
            new AkkaConfigurationBuilder(new ServiceCollection(), "collab").WithClusterNode(section, defaults =>
                (defaults.Node.Name, defaults.Secret, defaults.Store.Sqlite) = ("node1", "only for tests", "cluster.db")
            )
        );
    }
}

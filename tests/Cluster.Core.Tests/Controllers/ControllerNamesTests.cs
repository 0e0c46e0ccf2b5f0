using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Tests.Controllers;

public sealed class ControllerNamesTests
{
    [Fact]
    public void A_name_comes_from_the_type()
    {
        Assert.Equal("nightly-report", ControllerNames.FromType(typeof(NightlyReport)));
        Assert.Equal("http-probe", ControllerNames.FromType(typeof(HTTPProbe)));
    }

    [Fact]
    public void The_section_of_a_controller_has_the_last_word()
    {
        var node = Node(("Controllers:Nightly-Report:Mode", "lastonline"));
        Assert.Equal(
            ("nightly-report", "ann bob", SingletonMode.LastOnline),
            node.Controllers.Setups[0].Plan is var plan ? (plan.Name, string.Join(' ', plan.Hosts), plan.Mode) : default
        );
    }

    [Theory]
    [InlineData(
        "Controllers:nightly-report:Mode",
        "First",
        "Cluster:Controllers:nightly-report:Mode is 'First'; give Sticky or PreferFirst or LastOnline."
    )]
    [InlineData(
        "Controllers:nightly-report:Host",
        "ann",
        "Cluster:Controllers:nightly-report:Host is not a known setting; Cluster:Controllers:nightly-report has Hosts, Mode. Correct the name or remove it."
    )]
    [InlineData(
        "Controllers:nightly-report:Hosts",
        "ann,ann",
        "Cluster:Controllers:nightly-report:Hosts is 'ann,ann', which has 'ann' 2 times; name each node once."
    )]
    [InlineData(
        "Controllers:daily-report:Hosts",
        "ann",
        "Cluster:Controllers:daily-report matches no controller of this program; it has nightly-report. Correct the name or remove it."
    )]
    public void A_setting_that_cannot_be_is_told_with_the_mend(string key, string value, string fault) =>
        Assert.Equal(fault, Assert.Throws<ClusterStartException>(() => Node((key, value))).Message);

    [Fact]
    public void Two_controllers_have_two_names()
    {
        var akka = Builder().WithController<NightlyReport>();
        Assert.Equal(
            "WithController: there are two controllers named 'nightly-report'; give one of them another name.",
            Assert.Throws<ClusterStartException>(() => akka.WithController<NightlyReport>()).Message
        );
        Assert.StartsWith(
            "WithController: the name is 'a b'; give 1 to 64 letters",
            Assert.Throws<ClusterStartException>(() => akka.WithController<NightlyReport>(name: "a b")).Message,
            StringComparison.Ordinal
        );
        Assert.Equal(
            2,
            ClusterNode.GetOrAdd(akka.WithController<NightlyReport>(name: "second")).Controllers.Setups.Length
        );
    }

    private static ClusterNode Node(params (string Key, string Value)[] settings)
    {
        var node = ClusterNode.GetOrAdd(Builder(settings).WithController<NightlyReport>(o => o.Hosts = "ann, bob"));
        node.Controllers.RejectUnknownSettings();
        return node;
    }

    private static AkkaConfigurationBuilder Builder(params (string Key, string Value)[] settings)
    {
        var all = settings
            .Append(("Secret", "long enough"))
            .Append(("Store:Sqlite", "cluster.db"))
            .ToDictionary(s => "Cluster:" + s.Item1, s => (string?)s.Item2);
        return new AkkaConfigurationBuilder(new ServiceCollection(), "collab").WithClusterNode(
            new ConfigurationBuilder().AddInMemoryCollection(all).Build().GetSection("Cluster")
        );
    }

    private class NightlyReport : IController
    {
        public Task RunAsync(ControllerTerm term, CancellationToken stop) => Task.CompletedTask;
    }

    private sealed class HTTPProbe : NightlyReport;
}

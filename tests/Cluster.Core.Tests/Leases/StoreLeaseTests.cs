using ActorCluster.Leases;
using ActorCluster.Tests.Storage;
using Akka.Configuration;
using Akka.Coordination;

namespace ActorCluster.Tests.Leases;

public abstract class StoreLeaseTests : LeaseConformance
{
    protected const string ForAnHour = "actorcluster.lease.heartbeat-timeout = 1h";

    protected override string ConfigPath => StoreLease.ConfigPath;

    protected override Config Config =>
        $$"""
            akka { loglevel = OFF, stdout-loglevel = OFF }
            actorcluster {
              {{StoreSetting}}
              lease.lease-class = "ActorCluster.Leases.StoreLease, ActorCluster.Runtime"
              lease { heartbeat-interval = 500ms, heartbeat-timeout = 6s, lease-operation-timeout = 30s }
            }
            """;

    protected abstract string StoreSetting { get; }

    [Fact]
    public async Task Thousands_share_their_statements_and_a_death_frees_them_all()
    {
        var system = NewSystem(ForAnHour);
        var own = (StoreLease)LeaseOf(LeaseName, system);
        Lease[] all =
        [
            own,
            .. Enumerable
                .Range(0, 2_500)
                .Select(i => LeaseProvider.Get(system).GetLease($"{LeaseName} 'é\"{i}", ConfigPath, LeaseName)),
        ];
        Assert.All(await Task.WhenAll(all.Select(l => l.Acquire())), Assert.True);
        await TestCluster.UntilAsync(
            "one statement has renewed all",
            () => Execute($"SELECT count(DISTINCT until) FROM ac_lease WHERE owner = '{LeaseName}'"),
            times => times is 1L
        );
        var (token, bob) = (own.Token, (StoreLease)LeaseOf("bob"));

        await system.Terminate();

        await TestCluster.UntilAsync("bob gets it", () => bob.Acquire(), got => got);
        Assert.Equal((null, token + 1), (own.Token, bob.Token));
        Assert.Equal(0L, Execute($"SELECT count(*) FROM ac_lease WHERE owner = '{LeaseName}' AND until > 0"));
    }

    [Fact]
    public async Task Another_life_of_the_same_owner_does_not_share_it()
    {
        Assert.True(await LeaseOf("ann").Acquire());
        Assert.False(await LeaseOf("ann").Acquire());
    }

    protected override Task TakeAwayAsync() =>
        Task.FromResult(
            Execute($"UPDATE ac_lease SET owner = 'eve', life = 1, token = token + 1 WHERE name = '{LeaseName}'")
        );

    protected abstract object? Execute(string sql);
}

public sealed class SqliteLeaseTests : StoreLeaseTests, IDisposable
{
    private readonly TestStore _store = new();

    protected override string StoreSetting => _store.Hocon;

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task Who_comes_by_a_symbolic_link_sees_that_the_holder_lives()
    {
        Assert.True(await LeaseOf("ann").Acquire());
        var link = File.CreateSymbolicLink($"{_store.File}.link", _store.File);
        Assert.False(await LeaseOf("bob", NewSystem($"actorcluster.store.sqlite = \"{link.FullName}\"")).Acquire());
    }

    public void Dispose() => _store.Dispose();

    protected override object? Execute(string sql) => _store.Execute(sql);
}

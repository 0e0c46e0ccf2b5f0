using Akka.Actor;
using Akka.Configuration;
using Akka.Coordination;
using Xunit;

namespace ActorCluster.Testing;

/// <summary>
/// What Akka.NET relies on in any <see cref="Lease"/>. Derive a test class from it, for ours on your database or for one of your
/// own.
/// </summary>
public abstract class LeaseConformance : IAsyncLifetime
{
    private readonly List<ActorSystem> _systems = [];

    /// <summary>Of the lease in this test, and in no other.</summary>
    protected string LeaseName { get; } = $"lease-{Guid.NewGuid():n}";

    /// <summary>Of each actor system. Give a <c>heartbeat-timeout</c> of some seconds: tests wait for it.</summary>
    protected abstract Config Config { get; }

    /// <summary>Where the lease's section is in it.</summary>
    protected abstract string ConfigPath { get; }

    /// <summary>Taking it twice is taking it once, and giving it back makes it free at once.</summary>
    [Fact]
    public async Task One_holds_it_until_he_gives_it_back()
    {
        var (ann, bob, lost) = (LeaseOf("ann"), LeaseOf("bob"), false);
        Assert.False(ann.CheckLease());
        Assert.True(await ann.Acquire(_ => lost = true));
        Assert.True(await ann.Acquire(_ => lost = true));
        Assert.False(await bob.Acquire());
        Assert.Equal((true, false), (ann.CheckLease(), bob.CheckLease()));

        Assert.True(await ann.Release());
        Assert.True(await bob.Acquire());
        Assert.Equal((false, true, false), (ann.CheckLease(), bob.CheckLease(), lost));
    }

    /// <summary>A release by somebody else changes nothing.</summary>
    [Fact]
    public async Task Nobody_gives_back_what_another_holds()
    {
        var (ann, bob) = (LeaseOf("ann"), LeaseOf("bob"));
        Assert.True(await ann.Acquire());
        await bob.Release();
        Assert.False(await bob.Acquire());
        Assert.True(ann.CheckLease());
    }

    /// <summary>Owners of one system too.</summary>
    [Fact]
    public async Task Of_many_who_ask_at_once_one_gets_it()
    {
        ActorSystem[] systems = [NewSystem(), NewSystem(), NewSystem()];
        var rivals = Enumerable.Range(0, 9).Select(i => LeaseOf($"rival{i}", systems[i % systems.Length])).ToList();
        for (var round = 0; round < 10; round++)
        {
            Assert.Single(await Task.WhenAll(rivals.Select(r => r.Acquire())), got => got);
            Assert.True(await Assert.Single(rivals, r => r.CheckLease()).Release());
        }
    }

    /// <summary>It is renewed.</summary>
    [Fact]
    public async Task It_outlasts_its_timeout_while_its_holder_lives()
    {
        var (ann, bob) = (LeaseOf("ann"), LeaseOf("bob"));
        Assert.True(await ann.Acquire());
        var times = ann.Settings.TimeoutSettings;
        for (var passed = TimeSpan.Zero; passed <= times.HeartbeatTimeout; passed += times.HeartbeatInterval)
        {
            await Task.Delay(times.HeartbeatInterval);
            Assert.False(await bob.Acquire());
            Assert.True(ann.CheckLease());
        }
    }

    /// <summary>Without having been given back.</summary>
    [Fact]
    public async Task It_is_free_after_its_holder_has_ended()
    {
        var (system, bob) = (NewSystem(), LeaseOf("bob"));
        Assert.True(await LeaseOf("ann", system).Acquire());
        await system.Terminate();
        await TestCluster.UntilAsync<bool>("bob gets it", () => bob.Acquire(), got => got);
    }

    /// <summary>By the callback, and by <see cref="Lease.CheckLease"/>.</summary>
    [Fact]
    public async Task Who_loses_it_is_told()
    {
        var (ann, told) = (LeaseOf("ann"), 0);
        Assert.True(await ann.Acquire(_ => Interlocked.Increment(ref told)));
        await TakeAwayAsync();
        await TestCluster.UntilAsync("ann is told once", () => told, times => times == 1);
        Assert.False(ann.CheckLease());
    }

    Task IAsyncLifetime.InitializeAsync() => Task.CompletedTask;

    Task IAsyncLifetime.DisposeAsync() => Task.WhenAll(_systems.Select(s => s.Terminate()));

    /// <summary>Gives <see cref="LeaseName"/> to a stranger, behind its holder's back.</summary>
    protected abstract Task TakeAwayAsync();

    /// <summary>One that ends with the test; <paramref name="first"/> comes before <see cref="Config"/>.</summary>
    protected ActorSystem NewSystem(Config? first = null)
    {
        _systems.Add(ActorSystem.Create("leases", first?.WithFallback(Config) ?? Config));
        return _systems[^1];
    }

    /// <summary>The lease as an owner sees it, in a new system unless one is given.</summary>
    protected Lease LeaseOf(string owner, ActorSystem? system = null) =>
        LeaseProvider.Get(system ?? NewSystem()).GetLease(LeaseName, ConfigPath, owner);
}

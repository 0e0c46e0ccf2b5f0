using Akka.Actor;
using Akka.Configuration;
using Akka.Coordination;
using Xunit;

namespace ActorCluster.Testing;

/// <summary>
/// Conformance tests for the behaviour that Akka.NET relies on in any <see cref="Lease"/>. Derive a test class from it
/// to test this library's lease on your database, or your own lease implementation.
/// </summary>
public abstract class LeaseConformance : IAsyncLifetime
{
    private readonly List<ActorSystem> _systems = [];

    /// <summary>The name of the lease, which is unique to this test.</summary>
    protected string LeaseName { get; } = $"lease-{Guid.NewGuid():n}";

    /// <summary>
    /// The configuration of each actor system. Set a <c>heartbeat-timeout</c> of only a few seconds, because some tests
    /// wait until it has passed.
    /// </summary>
    protected abstract Config Config { get; }

    /// <summary>The path of the lease's section in <see cref="Config"/>.</summary>
    protected abstract string ConfigPath { get; }

    /// <summary>
    /// Checks that a lease is exclusive, that acquiring it is idempotent, and that releasing it frees it immediately.
    /// </summary>
    [Fact]
    public async Task One_holds_it_until_he_gives_it_back()
    {
        var ann = LeaseOf("ann");
        var bob = LeaseOf("bob");
        var lost = false;
        Assert.False(ann.CheckLease());
        Assert.True(await ann.Acquire(_ => lost = true));
        Assert.True(await ann.Acquire(_ => lost = true));
        Assert.False(await bob.Acquire());
        Assert.Equal((true, false), (ann.CheckLease(), bob.CheckLease()));

        Assert.True(await ann.Release());
        Assert.True(await bob.Acquire());
        Assert.Equal((false, true, false), (ann.CheckLease(), bob.CheckLease(), lost));
    }

    /// <summary>Checks that a release by an owner who does not hold the lease changes nothing.</summary>
    [Fact]
    public async Task Nobody_gives_back_what_another_holds()
    {
        var ann = LeaseOf("ann");
        var bob = LeaseOf("bob");
        Assert.True(await ann.Acquire());
        await bob.Release();
        Assert.False(await bob.Acquire());
        Assert.True(ann.CheckLease());
    }

    /// <summary>
    /// Checks that exactly one of several concurrent owners acquires the lease, including owners in the same actor
    /// system.
    /// </summary>
    [Fact]
    public async Task Of_many_who_ask_at_once_one_gets_it()
    {
        ActorSystem[] systems = [NewSystem(), NewSystem(), NewSystem()];
        var contenders = Enumerable.Range(0, 9).Select(i => LeaseOf($"rival{i}", systems[i % systems.Length])).ToList();
        for (var round = 0; round < 10; round++)
        {
            Assert.Single(await Task.WhenAll(contenders.Select(r => r.Acquire())), acquired => acquired);
            Assert.True(await Assert.Single(contenders, r => r.CheckLease()).Release());
        }
    }

    /// <summary>Checks that the lease is renewed, and so outlasts its timeout while its holder is running.</summary>
    [Fact]
    public async Task It_outlasts_its_timeout_while_its_holder_lives()
    {
        var ann = LeaseOf("ann");
        var bob = LeaseOf("bob");
        Assert.True(await ann.Acquire());
        var times = ann.Settings.TimeoutSettings;
        for (var passed = TimeSpan.Zero; passed <= times.HeartbeatTimeout; passed += times.HeartbeatInterval)
        {
            await Task.Delay(times.HeartbeatInterval);
            Assert.False(await bob.Acquire());
            Assert.True(ann.CheckLease());
        }
    }

    /// <summary>Checks that the lease becomes free when its holder terminates without releasing it.</summary>
    [Fact]
    public async Task It_is_free_after_its_holder_has_ended()
    {
        var system = NewSystem();
        var bob = LeaseOf("bob");
        Assert.True(await LeaseOf("ann", system).Acquire());
        await system.Terminate();
        await TestCluster.UntilAsync<bool>("bob gets it", () => bob.Acquire(), acquired => acquired);
    }

    /// <summary>
    /// Checks that a holder learns of a lost lease through its callback and through <see cref="Lease.CheckLease"/>.
    /// </summary>
    [Fact]
    public async Task Who_loses_it_is_told()
    {
        var ann = LeaseOf("ann");
        var notifications = 0;
        Assert.True(await ann.Acquire(_ => Interlocked.Increment(ref notifications)));
        await TakeAwayAsync();
        await TestCluster.UntilAsync("ann is notified once", () => notifications, times => times == 1);
        Assert.False(ann.CheckLease());
    }

    Task IAsyncLifetime.InitializeAsync() => Task.CompletedTask;

    Task IAsyncLifetime.DisposeAsync() => Task.WhenAll(_systems.Select(s => s.Terminate()));

    /// <summary>
    /// Assigns the lease <see cref="LeaseName"/> to another owner directly in its storage, without notifying the
    /// holder.
    /// </summary>
    protected abstract Task TakeAwayAsync();

    /// <summary>
    /// Creates an actor system that terminates with the test. <paramref name="first"/> overrides <see cref="Config"/>.
    /// </summary>
    protected ActorSystem NewSystem(Config? first = null)
    {
        _systems.Add(ActorSystem.Create("leases", first?.WithFallback(Config) ?? Config));
        return _systems[^1];
    }

    /// <summary>Returns the lease for an owner, in a new actor system unless one is given.</summary>
    protected Lease LeaseOf(string owner, ActorSystem? system = null) =>
        LeaseProvider.Get(system ?? NewSystem()).GetLease(LeaseName, ConfigPath, owner);
}

using System.Diagnostics;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Upgrades;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Tests.Membership;

/// <summary>What nodes may rely on when they meet in a store; each database has a class that names it.</summary>
public abstract class MembershipTableTests : IAsyncLifetime
{
    private const string Mark = "mark";

    private readonly List<(Incarnation Incarnation, MembershipTable Table)> _open = [];
    private long _last;

    /// <summary>Empty, of this test alone.</summary>
    private protected abstract StoreAddress Store { get; }

    public Task InitializeAsync() => Task.CompletedTask;

    public virtual async Task DisposeAsync()
    {
        foreach (var (_, table) in _open)
            await table.DisposeAsync();
    }

    [Fact]
    public async Task Twelve_that_start_at_once_on_an_empty_store_make_its_tables_and_one_cluster()
    {
        await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => PrepareAsync()));
        var incarnations = await Task.WhenAll(Enumerable.Range(0, 12).Select(i => RegisterAsync($"node{i}")));

        var founded = await Task.WhenAll(
            incarnations.Select((row, i) => UntilAnsweredAsync(() => row.Table.BootstrapAsync($"cluster{i}", "", Mark)))
        );

        Assert.Single(founded, yes => yes);
        var founder = Array.IndexOf(founded, true);
        var rows = await incarnations[0].Table.HeartbeatAsync();
        Assert.Equal($"cluster{founder}", rows.Cluster);
        Assert.Equal(
            $"node{founder}",
            Assert.Single(rows.Incarnations, row => row.State == IncarnationState.Bootstrapping).Name
        );
    }

    [Fact]
    public async Task Others_see_the_heartbeat_of_a_registered_incarnation()
    {
        await PrepareAsync();
        var (ann, bob) = (await RegisterAsync("ann"), await RegisterAsync("bob"));

        var before = (await bob.Table.HeartbeatAsync()).Find(ann.Incarnation.Id)!;
        await ann.Table.HeartbeatAsync();
        var after = (await bob.Table.HeartbeatAsync()).Find(ann.Incarnation.Id)!;

        Assert.Equal(ann.Incarnation with { Heartbeat = before.Heartbeat }, before);
        Assert.NotEqual(before.Heartbeat, after.Heartbeat);
    }

    [Fact]
    public async Task Who_is_not_sure_that_it_registered_may_do_it_again()
    {
        await PrepareAsync();
        var ann = await RegisterAsync("ann");
        await ann.Table.RegisterAsync(ann.Incarnation);
        Assert.Single((await ann.Table.HeartbeatAsync()).Incarnations);
    }

    [Fact]
    public async Task The_bootstrapping_node_comes_up_and_others_follow_in_order()
    {
        var (ann, bob, _) = await ThreeAsync();

        Assert.Equal(["ann", "bob", "carl"], (await bob.Table.HeartbeatAsync()).Members.Select(row => row.Name));
        Assert.True(await bob.Table.MarkUpAsync("c1", Mark)); // Asked again, since the first answer may have been lost.
        Assert.False(await ann.Table.BootstrapAsync("c2", "", Mark));
    }

    [Fact]
    public async Task Nobody_comes_into_a_cluster_that_is_no_more()
    {
        await PrepareAsync();
        var (ann, bob) = (await RegisterAsync("ann"), await RegisterAsync("bob"));
        await ann.Table.BootstrapAsync("c1", "", Mark);

        Assert.False(await bob.Table.MarkUpAsync("c0", Mark));
        Assert.Equal(IncarnationState.Starting, (await bob.Table.HeartbeatAsync()).Find(bob.Incarnation.Id)!.State);
    }

    [Fact]
    public async Task A_running_node_is_never_downed_as_crashed()
    {
        var (ann, bob, _) = await ThreeAsync();
        await LocksCountAsync();

        Assert.False(await ann.Table.DownAsync(await SeenAsync(ann, bob), DownReason.Crashed));
        Assert.Equal(IncarnationState.Up, (await SeenAsync(ann, bob)).State);
    }

    [Fact]
    public async Task A_crashed_node_is_downed_by_one_call()
    {
        var (ann, bob, carl) = await ThreeAsync();
        await LocksCountAsync();
        await KillAsync(bob.Table);
        var dead = await SeenAsync(ann, bob);

        bool[] said;
        var since = Stopwatch.StartNew();
        do said = await Task.WhenAll(
            new[] { ann, carl }.Select(row => UntilAnsweredAsync(() => row.Table.DownAsync(dead, DownReason.Crashed)))
        ); // The server takes a moment to see that the session is gone.
        while (!said.Contains(true) && since.Elapsed < TimeSpan.FromSeconds(10));

        Assert.Single(said, yes => yes);
        Assert.StartsWith(
            "its process has ended, says ",
            (await SeenAsync(ann, bob)).DownReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_downed_node_downs_nobody_and_bootstraps_nothing()
    {
        var (ann, bob, carl) = await ThreeAsync();
        await LocksCountAsync();
        Assert.True(await ann.Table.DownAsync(await SeenAsync(ann, bob), DownReason.Partitioned));

        Assert.False(await bob.Table.DownAsync(await SeenAsync(ann, ann), DownReason.Partitioned));
        Assert.False(await bob.Table.DownAsync(await SeenAsync(ann, carl), DownReason.Silent));
        await KillAsync(carl.Table);
        Assert.False(await bob.Table.DownAsync(await SeenAsync(ann, carl), DownReason.Crashed));
        Assert.False(await bob.Table.MarkUpAsync("c1", Mark));
        await ann.Table.LeaveAsync("it left");
        Assert.False(await bob.Table.BootstrapAsync("c2", "", Mark));
    }

    [Fact]
    public async Task Of_two_sides_of_a_cut_one_stays_whole()
    {
        var (ann, bob, carl) = await ThreeAsync();
        var (rowOfAnn, rowOfBob, rowOfCarl) = (
            await SeenAsync(ann, ann),
            await SeenAsync(ann, bob),
            await SeenAsync(ann, carl)
        );

        await Task.WhenAll(
            UntilAnsweredAsync(() => ann.Table.DownPartitionedAsync([rowOfBob, rowOfCarl])),
            UntilAnsweredAsync(() => bob.Table.DownPartitionedAsync([rowOfAnn])),
            UntilAnsweredAsync(() => carl.Table.DownPartitionedAsync([rowOfAnn]))
        );

        var stays = (await ann.Table.HeartbeatAsync()).Members.Select(row => row.Name).Order().ToArray();
        Assert.Contains(string.Join(" ", stays), (string[])["ann", "bob carl"]);
    }

    [Fact]
    public async Task Of_two_that_do_not_hear_each_other_one_goes()
    {
        var (ann, bob, _) = await ThreeAsync();
        var (rowOfAnn, rowOfBob) = (await SeenAsync(ann, ann), await SeenAsync(ann, bob));

        var said = await Task.WhenAll(
            UntilAnsweredAsync(() => ann.Table.DownAsync(rowOfBob, DownReason.Partitioned)),
            UntilAnsweredAsync(() => bob.Table.DownAsync(rowOfAnn, DownReason.Partitioned))
        );

        Assert.Single(said, yes => yes);
        Assert.Equal(2, (await ann.Table.HeartbeatAsync()).Members.Count());
    }

    [Fact]
    public async Task Who_only_starts_says_nothing_of_links()
    {
        var (ann, _, _) = await ThreeAsync();
        var dora = await RegisterAsync("dora");
        Assert.False(await dora.Table.DownAsync(await SeenAsync(dora, ann), DownReason.Partitioned));
    }

    [Fact]
    public async Task A_node_with_a_newer_heartbeat_is_not_downed_as_silent()
    {
        await PrepareAsync();
        var (ann, bob) = (await RegisterAsync("ann"), await RegisterAsync("bob"));
        await ann.Table.BootstrapAsync("c1", "", Mark);
        var founding = await SeenAsync(bob, ann);
        await ann.Table.MarkUpAsync("c1", Mark);

        Assert.False(await bob.Table.DownAsync(founding, DownReason.Silent)); // It was founding for too long, and then it was in.
    }

    [Fact]
    public async Task A_node_that_leaves_is_down_at_once()
    {
        var (ann, bob, _) = await ThreeAsync();
        await bob.Table.LeaveAsync("it left in good order");
        await bob.Table.DisposeAsync();

        var left = await SeenAsync(ann, bob);
        Assert.Equal((IncarnationState.Down, "it left in good order"), (left.State, left.DownReason));
    }

    private protected abstract MembershipTable NewPlace();

    /// <summary>What is left of a process that was killed.</summary>
    private protected virtual Task KillAsync(MembershipTable table) => table.DisposeAsync().AsTask();

    /// <summary>Waits until a lock that can be taken proves a death.</summary>
    private protected virtual Task LocksCountAsync() => Task.CompletedTask;

    private protected Task PrepareAsync() =>
        ClusterSchema.PrepareAsync(
            Store,
            ClassicRoom.CreateTakeOver(Store, _ => { }, NullLogger.Instance, TimeProvider.System),
            _ => { }
        );

    private protected async Task<(Incarnation Incarnation, MembershipTable Table)> RegisterAsync(string name)
    {
        var incarnation = new Incarnation
        {
            Id = Interlocked.Increment(ref _last) + (Environment.TickCount64 << 20),
            Name = name,
            Address = $"akka.ssl.tcp://collab@{name}:8091",
            Uid = -7,
            Url = "http://a",
            Roles = "media,chat",
            Zone = "z1",
            Capacity = 1.5,
        };
        var table = NewPlace();
        lock (_open)
            _open.Add((incarnation, table));
        await UntilAnsweredAsync(async () =>
        {
            await table.RegisterAsync(incarnation);
            return true;
        });
        return (incarnation, table);
    }

    /// <summary>ann, who founded, bob and carl: all in.</summary>
    private protected async Task<(
        (Incarnation Incarnation, MembershipTable Table) Ann,
        (Incarnation Incarnation, MembershipTable Table) Bob,
        (Incarnation Incarnation, MembershipTable Table) Carl
    )> ThreeAsync()
    {
        await PrepareAsync();
        var all = (Ann: await RegisterAsync("ann"), Bob: await RegisterAsync("bob"), Carl: await RegisterAsync("carl"));
        Assert.True(await all.Ann.Table.BootstrapAsync("c1", "", Mark));
        foreach (var table in new[] { all.Ann.Table, all.Bob.Table, all.Carl.Table })
            Assert.True(await table.MarkUpAsync("c1", Mark));
        return all;
    }

    private protected static async Task<Incarnation> SeenAsync(
        (Incarnation Incarnation, MembershipTable Table) by,
        (Incarnation Incarnation, MembershipTable Table) whom
    ) => (await by.Table.HeartbeatAsync()).Find(whom.Incarnation.Id)!;

    /// <summary>As the loop of a node does, which looks again when the store was busy.</summary>
    private protected static async Task<T> UntilAnsweredAsync<T>(Func<Task<T>> call)
    {
        for (var since = Stopwatch.StartNew(); ; )
        {
            try
            {
                return await call();
            }
            catch (StoreUnavailableException) when (since.Elapsed < TimeSpan.FromSeconds(20)) { }
        }
    }
}

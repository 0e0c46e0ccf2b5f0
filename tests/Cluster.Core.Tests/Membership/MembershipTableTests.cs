using System.Diagnostics;
using ActorCluster.Hosting;
using ActorCluster.Legacy;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Tests.Membership;

/// <summary>What nodes may rely on when they meet in a store; each database has a class that names it.</summary>
public abstract class MembershipTableTests : IAsyncLifetime
{
    private const string Mark = "mark";

    private readonly List<(Life Life, MembershipTable Place)> _open = [];
    private long _last;

    /// <summary>Empty, of this test alone.</summary>
    private protected abstract StoreAddress Store { get; }

    public Task InitializeAsync() => Task.CompletedTask;

    public virtual async Task DisposeAsync()
    {
        foreach (var (_, place) in _open) await place.DisposeAsync();
    }

    [Fact]
    public async Task Twelve_that_start_at_once_on_an_empty_store_make_its_tables_and_one_cluster()
    {
        await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => PrepareAsync()));
        var lives = await Task.WhenAll(Enumerable.Range(0, 12).Select(i => RegisterAsync($"node{i}")));

        var founded = await Task.WhenAll(lives.Select((l, i) => UntilAnsweredAsync(() => l.Place.FoundAsync($"cluster{i}", "", Mark))));

        Assert.Single(founded, yes => yes);
        var founder = Array.IndexOf(founded, true);
        var rows = await lives[0].Place.BeatAsync();
        Assert.Equal($"cluster{founder}", rows.Cluster);
        Assert.Equal($"node{founder}", Assert.Single(rows.Lives, l => l.State == LifeState.Founding).Name);
    }

    [Fact]
    public async Task A_life_that_registered_is_seen_to_pulse()
    {
        await PrepareAsync();
        var (ann, bob) = (await RegisterAsync("ann"), await RegisterAsync("bob"));

        var before = (await bob.Place.BeatAsync()).Find(ann.Life.Id)!;
        await ann.Place.BeatAsync();
        var after = (await bob.Place.BeatAsync()).Find(ann.Life.Id)!;

        Assert.Equal(ann.Life with { Pulse = before.Pulse }, before);
        Assert.NotEqual(before.Pulse, after.Pulse);
    }

    [Fact]
    public async Task Who_is_not_sure_that_it_registered_may_do_it_again()
    {
        await PrepareAsync();
        var ann = await RegisterAsync("ann");
        await ann.Place.RegisterAsync(ann.Life);
        Assert.Single((await ann.Place.BeatAsync()).Lives);
    }

    [Fact]
    public async Task A_founder_comes_in_and_others_follow_in_order()
    {
        var (ann, bob, _) = await ThreeAsync();

        Assert.Equal(["ann", "bob", "carl"], (await bob.Place.BeatAsync()).In.Select(l => l.Name));
        Assert.True(await bob.Place.EnterAsync("c1", Mark)); // Asked again, since the first answer may have been lost.
        Assert.False(await ann.Place.FoundAsync("c2", "", Mark));
    }

    [Fact]
    public async Task Nobody_comes_into_a_cluster_that_is_no_more()
    {
        await PrepareAsync();
        var (ann, bob) = (await RegisterAsync("ann"), await RegisterAsync("bob"));
        await ann.Place.FoundAsync("c1", "", Mark);

        Assert.False(await bob.Place.EnterAsync("c0", Mark));
        Assert.Equal(LifeState.Starting, (await bob.Place.BeatAsync()).Find(bob.Life.Id)!.State);
    }

    [Fact]
    public async Task Who_lives_is_never_proved_dead()
    {
        var (ann, bob, _) = await ThreeAsync();
        await LocksCountAsync();

        Assert.False(await ann.Place.DeclareOutAsync(await SeenAsync(ann, bob), OutReason.Dead));
        Assert.Equal(LifeState.In, (await SeenAsync(ann, bob)).State);
    }

    [Fact]
    public async Task Whose_process_has_ended_is_out_by_one_call()
    {
        var (ann, bob, carl) = await ThreeAsync();
        await LocksCountAsync();
        await KillAsync(bob.Place);
        var dead = await SeenAsync(ann, bob);

        bool[] said;
        var since = Stopwatch.StartNew();
        do said = await Task.WhenAll(new[] { ann, carl }.Select(l => UntilAnsweredAsync(() => l.Place.DeclareOutAsync(dead, OutReason.Dead)))); // The server takes a moment to see that the session is gone.
        while (!said.Contains(true) && since.Elapsed < TimeSpan.FromSeconds(10));

        Assert.Single(said, yes => yes);
        Assert.StartsWith("its process has ended, says ", (await SeenAsync(ann, bob)).Why, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Whoever_is_out_declares_nobody_out_and_founds_nothing()
    {
        var (ann, bob, carl) = await ThreeAsync();
        await LocksCountAsync();
        Assert.True(await ann.Place.DeclareOutAsync(await SeenAsync(ann, bob), OutReason.CutOff));

        Assert.False(await bob.Place.DeclareOutAsync(await SeenAsync(ann, ann), OutReason.CutOff));
        Assert.False(await bob.Place.DeclareOutAsync(await SeenAsync(ann, carl), OutReason.Silent));
        await KillAsync(carl.Place);
        Assert.False(await bob.Place.DeclareOutAsync(await SeenAsync(ann, carl), OutReason.Dead));
        Assert.False(await bob.Place.EnterAsync("c1", Mark));
        await ann.Place.LeaveAsync("it left");
        Assert.False(await bob.Place.FoundAsync("c2", "", Mark));
    }

    [Fact]
    public async Task Of_two_sides_of_a_cut_one_stays_whole()
    {
        var (ann, bob, carl) = await ThreeAsync();
        var (rowOfAnn, rowOfBob, rowOfCarl) = (await SeenAsync(ann, ann), await SeenAsync(ann, bob), await SeenAsync(ann, carl));

        await Task.WhenAll(
            UntilAnsweredAsync(() => ann.Place.CutOffAsync([rowOfBob, rowOfCarl])),
            UntilAnsweredAsync(() => bob.Place.CutOffAsync([rowOfAnn])),
            UntilAnsweredAsync(() => carl.Place.CutOffAsync([rowOfAnn])));

        var stays = (await ann.Place.BeatAsync()).In.Select(l => l.Name).Order().ToArray();
        Assert.Contains(string.Join(" ", stays), (string[])["ann", "bob carl"]);
    }

    [Fact]
    public async Task Of_two_that_do_not_hear_each_other_one_goes()
    {
        var (ann, bob, _) = await ThreeAsync();
        var (rowOfAnn, rowOfBob) = (await SeenAsync(ann, ann), await SeenAsync(ann, bob));

        var said = await Task.WhenAll(
            UntilAnsweredAsync(() => ann.Place.DeclareOutAsync(rowOfBob, OutReason.CutOff)),
            UntilAnsweredAsync(() => bob.Place.DeclareOutAsync(rowOfAnn, OutReason.CutOff)));

        Assert.Single(said, yes => yes);
        Assert.Equal(2, (await ann.Place.BeatAsync()).In.Count());
    }

    [Fact]
    public async Task Who_only_starts_says_nothing_of_links()
    {
        var (ann, _, _) = await ThreeAsync();
        var dora = await RegisterAsync("dora");
        Assert.False(await dora.Place.DeclareOutAsync(await SeenAsync(dora, ann), OutReason.CutOff));
    }

    [Fact]
    public async Task A_verdict_on_a_life_that_went_on_since_does_not_hold()
    {
        await PrepareAsync();
        var (ann, bob) = (await RegisterAsync("ann"), await RegisterAsync("bob"));
        await ann.Place.FoundAsync("c1", "", Mark);
        var founding = await SeenAsync(bob, ann);
        await ann.Place.EnterAsync("c1", Mark);

        Assert.False(await bob.Place.DeclareOutAsync(founding, OutReason.Silent)); // It was founding for too long, and then it was in.
    }

    [Fact]
    public async Task Who_leaves_is_out_at_once()
    {
        var (ann, bob, _) = await ThreeAsync();
        await bob.Place.LeaveAsync("it left in good order");
        await bob.Place.DisposeAsync();

        var left = await SeenAsync(ann, bob);
        Assert.Equal((LifeState.Out, "it left in good order"), (left.State, left.Why));
    }

    private protected abstract MembershipTable NewPlace();

    /// <summary>What is left of a process that was killed.</summary>
    private protected virtual Task KillAsync(MembershipTable place) => place.DisposeAsync().AsTask();

    /// <summary>Waits until a lock that can be taken proves a death.</summary>
    private protected virtual Task LocksCountAsync() => Task.CompletedTask;

    private protected Task PrepareAsync() =>
        ClusterSchema.PrepareAsync(Store, FormerRoom.All(Store, _ => { }, NullLogger.Instance, TimeProvider.System), _ => { });

    private protected async Task<(Life Life, MembershipTable Place)> RegisterAsync(string name)
    {
        var life = new Life { Id = Interlocked.Increment(ref _last) + (Environment.TickCount64 << 20), Name = name, Address = $"akka.ssl.tcp://collab@{name}:8091", Uid = -7, Url = "http://a", Roles = "media,chat", Zone = "z1", Capacity = 1.5 };
        var place = NewPlace();
        lock (_open) _open.Add((life, place));
        await UntilAnsweredAsync(async () =>
        {
            await place.RegisterAsync(life);
            return true;
        });
        return (life, place);
    }

    /// <summary>ann, who founded, bob and carl: all in.</summary>
    private protected async Task<((Life Life, MembershipTable Place) Ann, (Life Life, MembershipTable Place) Bob, (Life Life, MembershipTable Place) Carl)> ThreeAsync()
    {
        await PrepareAsync();
        var all = (Ann: await RegisterAsync("ann"), Bob: await RegisterAsync("bob"), Carl: await RegisterAsync("carl"));
        Assert.True(await all.Ann.Place.FoundAsync("c1", "", Mark));
        foreach (var place in new[] { all.Ann.Place, all.Bob.Place, all.Carl.Place }) Assert.True(await place.EnterAsync("c1", Mark));
        return all;
    }

    private protected static async Task<Life> SeenAsync((Life Life, MembershipTable Place) by, (Life Life, MembershipTable Place) whom) => (await by.Place.BeatAsync()).Find(whom.Life.Id)!;

    /// <summary>As the loop of a node does, which looks again when the store was busy.</summary>
    private protected static async Task<T> UntilAnsweredAsync<T>(Func<Task<T>> call)
    {
        for (var since = Stopwatch.StartNew(); ;)
        {
            try { return await call(); }
            catch (StoreUnavailableException) when (since.Elapsed < TimeSpan.FromSeconds(20)) { }
        }
    }
}

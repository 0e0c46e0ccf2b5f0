using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Upgrades;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Tests.Controllers;

/// <summary>
/// What hosts may rely on when they take a controller's row; each database has a class that names it.
/// </summary>
public abstract class ControllerStoreTests : IAsyncLifetime
{
    private const string Name = "c";

    private readonly List<IAsyncDisposable> _open = [];

    /// <summary>Empty, of this test alone.</summary>
    private protected abstract StoreAddress Store { get; }

    public async Task InitializeAsync()
    {
        await PrepareAsync();
        (Ann, Bob) = (await MemberAsync("ann", 1), await MemberAsync("bob", 2));
    }

    public virtual async Task DisposeAsync()
    {
        foreach (var open in _open)
            await open.DisposeAsync();
    }

    private (ControllerStore Rows, MembershipTable Table, Incarnation Incarnation) Ann { get; set; }

    private (ControllerStore Rows, MembershipTable Table, Incarnation Incarnation) Bob { get; set; }

    [Fact]
    public async Task Of_two_that_take_the_same_row_one_gets_it_and_each_term_has_a_higher_number()
    {
        await Task.WhenAll(Ann.Rows.RegisterHostAsync(Name, 1), Bob.Rows.RegisterHostAsync(Name, 2));
        for (var token = 1; token <= 5; token++)
        {
            var seen = await SeenAsync();
            var got = await Task.WhenAll(Ann.Rows.TakeAsync(seen, "ann", 1), Bob.Rows.TakeAsync(seen, "bob", 2));
            Assert.Single(got, yes => yes);
            var row = await SeenAsync();
            Assert.Equal((token, got[0] ? "ann" : "bob", got[0] ? 1 : 2), (row.Token, row.Node, row.IncarnationId));
        }
    }

    [Fact]
    public async Task Who_renews_keeps_the_row_from_whom_saw_it_before()
    {
        await Ann.Rows.RegisterHostAsync(Name, 1);
        await Ann.Rows.TakeAsync(await SeenAsync(), "ann", 1);
        var seen = await SeenAsync();
        Assert.True(await Ann.Rows.RenewAsync(Name, 1, 1));

        Assert.False(await Bob.Rows.TakeAsync(seen, "bob", 2));
        Assert.False(await Bob.Rows.RenewAsync(Name, 1, 2));
        seen = await SeenAsync();
        Assert.True(await Bob.Rows.TakeAsync(seen, "bob", 2));
        Assert.False(await Ann.Rows.RenewAsync(Name, 1, 1));
        Assert.False(await Ann.Rows.ReleaseAsync(seen));
    }

    [Fact]
    public async Task Who_was_declared_out_renews_and_takes_nothing_but_gives_back()
    {
        await Ann.Rows.RegisterHostAsync(Name, 1);
        await Ann.Rows.TakeAsync(await SeenAsync(), "ann", 1);
        Assert.True(await Bob.Table.DownAsync((await Bob.Table.HeartbeatAsync()).Find(1)!, DownReason.Partitioned));

        Assert.False(await Ann.Rows.RenewAsync(Name, 1, 1));
        Assert.False(await Ann.Rows.TakeAsync(await SeenAsync(), "ann", 1));
        Assert.True(await Ann.Rows.ReleaseAsync(await SeenAsync()));
        Assert.Equal(0, (await SeenAsync()).IncarnationId);
    }

    [Fact]
    public async Task A_wish_holds_for_the_term_that_was_seen_and_goes_with_it()
    {
        await Ann.Rows.RegisterHostAsync(Name, 1);
        var before = await SeenAsync();
        await Ann.Rows.TakeAsync(before, "ann", 1);
        Assert.False(await Bob.Rows.RequestMoveAsync(before, "bob"));
        var seen = await SeenAsync();
        Assert.True(await Bob.Rows.RequestMoveAsync(seen, "bob"));
        Assert.False(await Ann.Rows.RequestMoveAsync(seen, "ann")); // Somebody was first.

        await Bob.Rows.TakeAsync(await SeenAsync(), "bob", 2);
        Assert.Equal("", (await SeenAsync()).RequestedNode);
    }

    [Fact]
    public async Task Whoever_has_a_controller_says_so_until_it_leaves_or_is_out()
    {
        await Ann.Rows.RegisterHostAsync(Name, 1);
        await Bob.Rows.RegisterHostAsync(Name, 2);
        Assert.Equal([1, 2], (await SeenAsync()).Hosts.Order());
        await Ann.Rows.UnregisterHostAsync(Name, 1);
        Assert.Equal([2], (await SeenAsync()).Hosts.Order());
        await Bob.Table.LeaveAsync("it left");
        await Ann.Rows.RegisterHostAsync(Name, 1);
        Assert.Equal([1], (await SeenAsync()).Hosts.Order());
    }

    [Fact]
    public async Task A_store_that_was_made_before_there_were_controllers_opens()
    {
        await DropAsync($"DROP TABLE {Store.Table("ac_controller")}; DROP TABLE {Store.Table("ac_migration")}");
        await DropAsync($"UPDATE {Store.Table("ac_life")} SET roles = '{ReleaseLevel.Entry}'");
        await PrepareAsync();
        await Ann.Rows.RegisterHostAsync(Name, 1);
        Assert.Equal(0, (await SeenAsync()).Token);
    }

    private protected abstract MembershipTable NewPlace();

    private protected abstract Task DropAsync(string sql);

    private Task PrepareAsync() =>
        ClusterSchema.PrepareAsync(
            Store,
            ClassicRoom.CreateTakeOver(Store, _ => { }, NullLogger.Instance, TimeProvider.System),
            _ => { }
        );

    private async Task<ControllerRow> SeenAsync() => (await Bob.Rows.ReadAsync()).Single();

    private async Task<(ControllerStore, MembershipTable, Incarnation)> MemberAsync(string name, long id)
    {
        var (table, rows, incarnation) = (
            NewPlace(),
            new ControllerStore(Store),
            new Incarnation
            {
                Id = id,
                Name = name,
                Address = $"akka.ssl.tcp://collab@{name}:8091",
                Uid = (int)id,
            }
        );
        _open.AddRange([table, rows]);
        await table.RegisterAsync(incarnation);
        await table.BootstrapAsync("c1", "", "mark"); // The first does.
        Assert.True(await table.MarkUpAsync("c1", "mark"));
        return (rows, table, incarnation);
    }
}

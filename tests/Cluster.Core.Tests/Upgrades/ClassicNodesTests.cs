using ActorCluster.Hosting;
using ActorCluster.Upgrades;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Upgrades;

public sealed class ClassicNodesTests
{
    private static readonly TimeSpan Lasts = TimeSpan.FromSeconds(8);

    private readonly FakeTimeProvider _clock = new();
    private readonly ClassicNodes _nodes;

    public ClassicNodesTests() => _nodes = new ClassicNodes(_clock);

    [Fact]
    public async Task Whose_lease_has_ended_is_gone() => Assert.Null(await LookAsync(lease: 5, age: 8));

    [Fact]
    public async Task Whose_lease_is_young_is_waited_for_until_it_ends()
    {
        Assert.Contains("node1", await LookAsync(lease: 5, age: 3), StringComparison.Ordinal);
        _clock.Advance(TimeSpan.FromSeconds(4.9));
        Assert.NotNull(await LookAsync(lease: 5, age: 7.9));
        _clock.Advance(TimeSpan.FromSeconds(0.1));
        Assert.Null(await LookAsync(lease: 5, age: 8));
    }

    [Fact]
    public async Task A_store_whose_clock_was_set_back_is_waited_for_once()
    {
        Assert.NotNull(await LookAsync(lease: 5, age: -3600));
        _clock.Advance(TimeSpan.FromSeconds(8));
        Assert.Null(await LookAsync(lease: 5, age: -3592));
    }

    [Fact]
    public async Task Who_renews_its_lease_lives()
    {
        Assert.NotNull(await LookAsync(lease: 5, age: 1));
        var refused = await Assert.ThrowsAsync<ClusterStartException>(() => LookAsync(lease: 6, age: 0));
        Assert.Contains("it has renewed its lease", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_proved_end_needs_no_waiting() => Assert.Null(await LookAsync(lease: 5, age: 0, holds: false));

    private Task<string?> LookAsync(long lease, double age, bool? holds = null) =>
        _nodes.FindWaitReasonAsync(
            [new ClassicMember(1, "node1", lease, TimeSpan.FromSeconds(age), null, null, null)],
            Lasts,
            _ => Task.FromResult(holds)
        );
}

namespace ActorCluster.Client.Tests;

public class HostListTests
{
    [Fact]
    public void Hosts_are_tried_in_the_given_order_and_then_from_the_first() =>
        Assert.Equal("a b c a", Tried(ListOf("a", "b", "c"), 4));

    [Fact]
    public void Pauses_come_after_whole_rounds_only_and_grow_to_two_seconds()
    {
        var hosts = ListOf("a", "b");
        Assert.Equal([0, 0, 100, 0, 200, 0, 400, 0, 800, 0, 1600, 0, 2000, 0, 2000, 0], Pauses(hosts, 16));
    }

    [Fact]
    public void A_connection_that_held_ends_the_pauses()
    {
        var hosts = ListOf("a");
        Pauses(hosts, 10);
        hosts.ResetBackoff();
        Assert.Equal([0, 100, 200], Pauses(hosts, 3));
    }

    [Fact]
    public void The_servers_list_is_continued_after_the_current_host_with_the_given_ones_behind_it()
    {
        var hosts = ListOf("a", "z");
        hosts.Next(TimeSpan.Zero);
        hosts.Replace([new("http://b"), new("http://a"), new("http://c")]);
        Assert.Equal("c z b a", Tried(hosts, 4));
    }

    [Fact]
    public void An_empty_list_of_the_server_changes_nothing()
    {
        var hosts = ListOf("a", "b");
        hosts.Replace([]);
        Assert.Equal("a b", Tried(hosts, 2));
    }

    [Fact]
    public void Staying_tries_the_same_host_again_without_a_pause()
    {
        var hosts = ListOf("a", "b");
        Tried(hosts, 2);
        hosts.RetrySameHost();
        Assert.Equal(
            new HostAttempt(new Uri("http://b"), TimeSpan.Zero, TimeSpan.Zero, Limit),
            hosts.Next(TimeSpan.Zero)
        );
    }

    [Fact]
    public void Hosts_get_more_time_with_each_round_but_no_less_than_was_given()
    {
        Assert.Equal([2, 4, 8, 16, 30, 30], Limits(2));
        Assert.Equal([60, 60], Limits(60)[..2]);
    }

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    private static HostList ListOf(params string[] names) => new([.. names.Select(n => new Uri("http://" + n))], Limit);

    private static int[] Limits(int first)
    {
        var hosts = new HostList([new Uri("http://a")], TimeSpan.FromSeconds(first));
        return [.. Enumerable.Range(0, 6).Select(_ => (int)hosts.Next(TimeSpan.Zero).Limit.TotalSeconds)];
    }

    private static string Tried(HostList hosts, int times) =>
        string.Join(' ', Enumerable.Range(0, times).Select(_ => hosts.Next(TimeSpan.Zero).Host.Host));

    /// <summary>The longest that may be drawn.</summary>
    private static int[] Pauses(HostList hosts, int times) =>
        [
            .. Enumerable
                .Range(0, times)
                .Select(_ => hosts.Next(TimeSpan.Zero))
                .Select(next => (int)(next.Pause + next.RandomPause).TotalMilliseconds),
        ];
}

using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Notifications;

namespace ActorCluster.Tests.Notifications;

/// <summary>The attempts here are functions of the test, and open no socket.</summary>
public sealed class OutboundTests
{
    private static readonly IPAddress[] s_addresses =
    [
        IPAddress.Parse("127.0.0.1"),
        IPAddress.Parse("127.0.0.2"),
        IPAddress.Parse("127.0.0.3"),
    ];

    [Fact]
    public void Only_the_configured_timeout_limits_a_webhook() =>
        Assert.Equal(Timeout.InfiniteTimeSpan, StandardWebhook.Http.Timeout);

    [Fact]
    public void A_busy_connection_is_replaced_within_a_minute()
    {
        using var handler = Outbound.CreateHandler(TimeSpan.FromSeconds(5));

        Assert.InRange(handler.PooledConnectionLifetime, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));
    }

    [Fact]
    public void The_families_of_addresses_take_turns() =>
        Assert.Equal(
            "::1 127.0.0.1 ::2 127.0.0.2 ::3",
            string.Join(' ', AddressRace.Order("::1 ::2 ::3 127.0.0.1 127.0.0.2".Split(' ').Select(IPAddress.Parse)))
        );

    [Fact]
    public async Task A_silent_address_hides_no_other_and_is_closed_if_it_answers_late()
    {
        var silent = new TaskCompletionSource<MemoryStream>();
        using MemoryStream late = new(),
            third = new();
        var attempts = new Queue<Task<MemoryStream>>([
            silent.Task,
            Task.FromException<MemoryStream>(new SocketException()),
            Task.FromResult(third),
        ]);

        var winner = await AddressRace
            .RunAsync(s_addresses, (_, _) => attempts.Dequeue(), default)
            .WaitAsync(TestCluster.DefaultTimeout);
        silent.SetResult(late);

        Assert.Same(third, winner);
        await TestCluster.UntilAsync("the late connection is closed", () => !late.CanRead);
        Assert.True(third.CanRead);
    }

    [Fact]
    public async Task When_all_addresses_fail_the_cause_is_kept()
    {
        var refused = new SocketException((int)SocketError.ConnectionRefused);

        Assert.Same(
            refused,
            await Assert.ThrowsAsync<SocketException>(() =>
                AddressRace.RunAsync(s_addresses, (_, _) => Task.FromException<MemoryStream>(refused), default)
            )
        );
    }

    [Fact]
    public async Task Cancelling_ends_all_attempts()
    {
        using var stop = new CancellationTokenSource();
        var attempts = new ConcurrentQueue<CancellationToken>();
        var race = AddressRace.RunAsync(
            s_addresses,
            (_, cancel) =>
            {
                attempts.Enqueue(cancel);
                return new TaskCompletionSource<MemoryStream>().Task;
            },
            stop.Token
        );
        await TestCluster.UntilAsync(
            "all addresses are tried",
            () => attempts.Count,
            found => found == s_addresses.Length
        );

        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => race);
        Assert.All(attempts, cancel => Assert.True(cancel.IsCancellationRequested));
    }
}

using System.Collections.Concurrent;

namespace ActorCluster.Client.Tests;

public class AccessTokenTests
{
    [Fact]
    public async Task Each_attempt_sends_a_new_bearer_token()
    {
        await using var a = await SocketServer.StartAsync("a");
        await using var client = new ClusterClient(
            new() { Hosts = [a.Address], AccessToken = InTurn("first", "second") }
        );
        var first = await client.ConnectToAsync(a);
        await first.SendAsync("""{"op":"bye","code":"Expired","message":""}""");
        var second = await a.AcceptedAsync();
        Assert.Equal(("Bearer first", "Bearer second"), (first.Authorization, second.Authorization));
    }

    [Theory]
    [InlineData(Throws)]
    [InlineData(Hangs)]
    public async Task A_failing_callback_falls_back_to_the_earlier_token_whose_rejection_is_not_final(string failure)
    {
        await using var a = await SocketServer.StartAsync("a");
        var tokens = InTurn("first", failure, "new");
        await using var client = FastClientOf(a, tokens);
        (await client.ConnectToAsync(a)).Drop();
        var second = await a.AcceptedAsync();
        await second.SendAsync("""{"op":"bye","code":"NoUser","message":""}""");
        var third = await a.AcceptedAsync();
        Assert.Equal(("Bearer first", "Bearer new"), (second.Authorization, third.Authorization));
    }

    [Theory]
    [InlineData(Throws, "The token service is down.")]
    [InlineData("secret\r\nX: y", "cannot carry")]
    public async Task Without_an_earlier_token_a_failing_callback_fails_the_attempt(string result, string reason)
    {
        await using var a = await SocketServer.StartAsync("a");
        await using var client = new ClusterClient(
            new()
            {
                Hosts = [a.Address],
                AccessToken = InTurn(result),
                ConnectRoundsMax = 1,
            }
        );
        var failure = await Assert.ThrowsAsync<ClusterClientException>(() => client.ConnectAsync(Cancel));
        Assert.Contains(reason, failure.Message);
        Assert.DoesNotContain("secret", failure.ToString());
    }

    [Theory]
    [InlineData(401)]
    [InlineData(403)]
    public async Task An_upgrade_that_is_not_authorized_is_NoUser(int status)
    {
        await using var a = await SocketServer.StartAsync("a");
        a.RejectsWith = status;
        await using var client = new ClusterClient(new() { Hosts = [a.Address], AccessToken = InTurn("secret") });
        var failure = await Assert.ThrowsAsync<ClusterClientException>(() => client.ConnectAsync(Cancel));
        Assert.Equal(ErrorCodes.NoUser, failure.Code);
        Assert.Contains($"HTTP {status}", failure.Message);
        Assert.DoesNotContain("secret", failure.ToString());
    }

    [Fact]
    public async Task A_first_connect_that_only_gets_Expired_ends_with_that_code()
    {
        await using var a = await SocketServer.StartAsync("a");
        await using var client = new ClusterClient(
            new()
            {
                Hosts = [a.Address],
                ConnectRoundsMax = 1,
                ConnectTimeout = Patient,
            }
        );
        var connecting = client.ConnectAsync(Cancel);
        await (await a.AcceptedAsync()).SendAsync("""{"op":"bye","code":"Expired","message":""}""");
        Assert.Equal(ErrorCodes.Expired, (await Assert.ThrowsAsync<ClusterClientException>(() => connecting)).Code);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_renewal_is_retried_after_failures_and_ends_with_its_connection()
    {
        await using var a = await SocketServer.StartAsync("a");
        var tokens = InTurn("t1", Throws, "foreign", "t2", "t3", "t4");
        await using var client = FastClientOf(a, tokens);
        var connecting = client.ConnectAsync(Cancel);
        var first = await a.AcceptedAsync();
        await first.ReadAsync();
        await first.SendAsync("""{"op":"welcome","client":"c1","token":"t","node":"a","expiresInMs":1000}""");
        await connecting;
        Assert.Equal(
            """{"op":"cmd","id":1,"cmd":"renew","accessToken":"foreign"}""",
            (await first.ReadAsync()).ToJsonString()
        );
        await first.SendAsync("""{"op":"err","id":1,"code":"OtherUser","retry":false}""");
        Assert.Equal("t2", (string?)(await first.ReadAsync())["accessToken"]);
        await first.SendAsync("""{"op":"ok","id":2,"expiresInMs":3000}""");
        Assert.Equal("t3", (string?)(await first.ReadAsync())["accessToken"]);
        first.Drop();

        var second = await a.AcceptedAsync();
        await second.WelcomeAsync(a);
        _ = client.RoomsAsync(Cancel);
        Assert.Equal(("Bearer t4", "rooms"), (second.Authorization, (string?)(await second.ReadAsync())["cmd"]));
    }

    [Fact]
    public async Task A_lifetime_beyond_the_range_of_timers_is_waited_for()
    {
        var tokens = new AccessTokens(InTurn("t1"), TimeProvider.System);
        using var over = new CancellationTokenSource();
        var renewing = tokens.KeepRenewedAsync(
            TimeSpan.FromDays(365),
            (_, _) => throw new InvalidOperationException(),
            over.Token
        );
        await Assert.ThrowsAsync<TimeoutException>(() => renewing.WaitAsync(TimeSpan.FromMilliseconds(400), Cancel));
        await over.CancelAsync();
        await renewing;
    }

    [Theory]
    [InlineData(60_000, 0, 48_000)]
    [InlineData(-5, 0, 250)]
    [InlineData(60_000, 1, 250)]
    [InlineData(60_000, 3, 1_000)]
    [InlineData(60_000, 99, 30_000)]
    public void Renewal_waits_for_most_of_the_lifetime_and_backs_off_after_failures(
        int remainingMs,
        int failures,
        int delayMs
    ) =>
        Assert.Equal(
            delayMs,
            AccessTokens.GetRenewalDelay(TimeSpan.FromMilliseconds(remainingMs), failures).TotalMilliseconds
        );

    private const string Throws = "throws";
    private const string Hangs = "hangs";

    /// <summary>Long enough for a busy machine, also where <see cref="FastTime"/> shortens it.</summary>
    private static readonly TimeSpan Patient = TimeSpan.FromSeconds(20);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static ClusterClient FastClientOf(SocketServer server, Func<CancellationToken, ValueTask<string>> tokens) =>
        new(
            new()
            {
                Hosts = [server.Address],
                AccessToken = tokens,
                Time = new FastTime(),
                ConnectTimeout = Patient,
            }
        );

    private static Func<CancellationToken, ValueTask<string>> InTurn(params string[] results)
    {
        var queue = new ConcurrentQueue<string>(results);
        return _ =>
            (queue.TryDequeue(out var next) ? next : results[^1]) switch
            {
                Throws => throw new HttpRequestException("The token service is down."),
                Hangs => new ValueTask<string>(new TaskCompletionSource<string>().Task),
                var token => ValueTask.FromResult(token),
            };
    }
}

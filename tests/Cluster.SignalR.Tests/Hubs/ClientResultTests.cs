using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR.Tests;

public sealed class ClientResultTests
{
    public static MatrixTheoryData<int, string> Callers => new([0, 1], ["json", "messagepack"]);

    [Theory]
    [MemberData(nameof(Callers))]
    public async Task The_caller_gets_the_result_or_the_error_of_the_client(int caller, string protocol)
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a", protocol: protocol);

        var (order, nothing, failed) = (
            AskAsync<Order>(net[caller]),
            AskAsync<string?>(net[caller]),
            AskAsync<int>(net[caller])
        );
        await ann.AnswerAsync(id => CompletionMessage.WithResult(id, new Order { Item = "tea", Count = 3 }));
        await ann.AnswerAsync(id => CompletionMessage.WithResult(id, null));
        await ann.AnswerAsync(id => CompletionMessage.WithError(id, "Sold out."));

        Assert.Equal(("tea", 3), ((await order).Item, (await order).Count));
        Assert.Null(await nothing);
        Assert.Equal("Sold out.", (await Assert.ThrowsAsync<HubException>(() => failed)).Message);
    }

    [Theory]
    [MemberData(nameof(Callers))]
    public async Task A_result_of_another_type_fails_the_call_alone(int caller, string protocol)
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a", protocol: protocol);

        var (wrong, right) = (AskAsync<int>(net[caller]), AskAsync<int>(net[caller]));
        await ann.AnswerAsync(id => CompletionMessage.WithResult(id, "seven"));
        await ann.AnswerAsync(id => CompletionMessage.WithResult(id, 7));

        Assert.Contains("Int32", (await Assert.ThrowsAsync<HubException>(() => wrong)).Message);
        Assert.Equal(7, await right);
    }

    [Fact]
    public async Task Calls_from_two_nodes_are_told_apart_and_only_the_asked_client_may_answer()
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a");

        var first = AskAsync<int>(net[1]);
        var id = Assert.IsType<InvocationMessage>(await ann.NextAsync()).InvocationId!;
        var second = AskAsync<int>(net[2]);
        await ann.AnswerAsync(other => CompletionMessage.WithResult(other, 22));
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            net[0].Hub.SetConnectionResultAsync("b", CompletionMessage.WithResult(id, 99))
        );
        await net[0].Hub.SetConnectionResultAsync("a", CompletionMessage.WithResult(id, 11));

        Assert.Equal((11, 22), (await first, await second));
    }

    [Theory]
    [InlineData(0, typeof(IOException), "Connection 'a' disconnected.")]
    [InlineData(1, typeof(HubException), "Connection disconnected.")]
    public async Task A_client_that_goes_fails_the_call_as_with_the_Redis_backplane(
        int caller,
        Type type,
        string message
    )
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a");
        var asked = AskAsync<int>(net[caller]);
        await ann.NextAsync();

        ann.Connection.Abort();

        Assert.Equal(message, (await Assert.ThrowsAsync(type, () => asked)).Message);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_cancelled_call_is_forgotten_on_the_node_of_the_client(int caller)
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a");
        using var cancel = new CancellationTokenSource();
        var asked = AskAsync<int>(net[caller], cancel.Token);
        var id = Assert.IsType<InvocationMessage>(await ann.NextAsync()).InvocationId!;

        await cancel.CancelAsync();

        Assert.Equal(
            "Invocation canceled by the server.",
            (await Assert.ThrowsAsync<HubException>(() => asked)).Message
        );
        await net.SettleAsync();
        Assert.False(net[0].Hub.TryGetReturnType(id, out _));
        await net[0].Hub.SetConnectionResultAsync("a", CompletionMessage.WithResult(id, 1));
    }

    [Fact]
    public async Task An_unknown_connection_is_answered_at_once_even_while_a_node_is_silent()
    {
        var net = await MemoryNet.StartAsync();
        net.Cut(net[2]);
        await net.PassAsync(Link.Lease);

        Assert.True(net[0].Hub.AddToGroupAsync("a", "red").IsCompletedSuccessfully);
        Assert.True(net[0].Directory.CloseConnectionAsync("a").IsCompletedSuccessfully);
        Assert.Equal(
            "Connection 'a' does not exist.",
            (await Assert.ThrowsAsync<IOException>(() => AskAsync<int>(net[0]))).Message
        );
    }

    [Fact]
    public async Task Removing_a_node_ends_the_calls_to_it_and_from_it()
    {
        var net = await MemoryNet.StartAsync();
        await net[2].ConnectAsync("a");
        var bob = await net[0].ConnectAsync("b");
        _ = net[2].Hub.InvokeConnectionAsync<int>("b", "Ask", [], default);
        var id = Assert.IsType<InvocationMessage>(await bob.NextAsync()).InvocationId!;
        net.Cut(net[2]);
        var (asked, added) = (AskAsync<int>(net[0]), net[0].Hub.AddToGroupAsync("a", "red"));

        net.Remove(net[2]);

        Assert.Contains("its node node102 is gone", (await Assert.ThrowsAsync<IOException>(() => asked)).Message);
        await added.WaitAsync(FakeClient.Patience);
        Assert.False(net[0].Hub.TryGetReturnType(id, out _));
    }

    [Fact]
    public async Task Calls_to_a_node_that_stays_silent_fail_after_the_timeout()
    {
        var net = await MemoryNet.StartAsync();
        await net[2].ConnectAsync("a");
        net.Cut(net[2]);
        Task[] calls =
        [
            AskAsync<int>(net[0]),
            net[0].Hub.AddToGroupAsync("a", "red"),
            net[0].Directory.CloseConnectionAsync("a"),
        ];

        await net.PassAsync(TimeSpan.FromSeconds(29));
        Assert.DoesNotContain(calls, call => call.IsCompleted);
        await net.PassAsync(TimeSpan.FromSeconds(2));

        foreach (var call in calls)
            Assert.Contains(
                "node102, which does not answer",
                (await Assert.ThrowsAsync<IOException>(() => call.WaitAsync(FakeClient.Patience))).Message
            );
    }

    private static Task<T> AskAsync<T>(MemoryNode node, CancellationToken cancel = default) =>
        node
            .Hub.InvokeConnectionAsync<T>("a", "Ask", [], cancel)
            .WaitAsync(FakeClient.Patience, CancellationToken.None);
}

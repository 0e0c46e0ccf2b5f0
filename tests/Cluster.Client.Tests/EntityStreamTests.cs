using System.Text.Json.Nodes;

namespace ActorCluster.Client.Tests;

public sealed class EntityStreamTests : IAsyncLifetime
{
    private SocketServer _node = null!;
    private ClusterClient _client = null!;
    private ServerSide _server = null!;

    private ClientEntity Lot => _client.Entity("auction", "lot-7");

    public async ValueTask InitializeAsync()
    {
        _node = await SocketServer.StartAsync("a");
        _client = new ClusterClient(new() { Hosts = [_node.Address] });
        _server = await _client.ConnectToAsync(_node);
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task A_stream_resumes_at_its_cursor_and_reports_a_rollback_and_its_end()
    {
        var seen = new List<string>();
        var following = Lot.FollowAsync(
            3,
            happened => seen.Add($"{happened.Seq} {happened.Name}"),
            after => seen.Add($"back to {after}")
        );
        await ExpectFollowAsync(id: 1, after: 3, at: 0);
        await _server.SendAsync("""{"op":"ok","id":1,"after":3}""");
        await _server.SendAsync("""{"op":"event","id":1,"seq":4,"at":70,"name":"outbid","data":{}}""");
        await _server.SendAsync("""{"op":"unfollowed","id":1,"code":"Unavailable","retry":true}""");
        await ExpectFollowAsync(id: 2, after: 4, at: 70);

        await ReconnectAsync();

        await _server.WelcomeAsync(_node);
        await ExpectFollowAsync(id: 3, after: 4, at: 70);
        await _server.SendAsync("""{"op":"ok","id":3,"after":2}""");
        await _server.SendAsync("""{"op":"unfollowed","id":3,"code":"NotAllowed","message":"No.","retry":false}""");
        Assert.Equal(ErrorCodes.NotAllowed, (await Assert.ThrowsAsync<CommandRefusedException>(() => following)).Code);
        Assert.Equal(["4 outbid", "back to 2"], seen);
    }

    [Fact]
    public async Task A_stream_that_is_cancelled_while_it_opens_is_ended_on_the_server()
    {
        using var cancel = new CancellationTokenSource();
        var following = Lot.FollowAsync(0, _ => { }, cancel: cancel.Token);
        await ExpectFollowAsync(id: 1, after: 0, at: 0);

        await cancel.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => following);
        await _server.SendAsync("""{"op":"ok","id":1,"after":0}""");
        await ExpectAsync("""{"op":"cmd","id":2,"cmd":"unfollow","stream":1}""");
    }

    [Fact]
    public async Task A_cancelled_stream_is_unfollowed_at_once_and_not_retried()
    {
        using var cancel = new CancellationTokenSource();
        var following = Lot.FollowAsync(0, _ => { }, cancel: cancel.Token);
        await ExpectFollowAsync(id: 1, after: 0, at: 0);

        await cancel.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => following);
        await ExpectAsync("""{"op":"cmd","id":2,"cmd":"unfollow","stream":1}""");
        await _server.SendAsync("""{"op":"err","id":1,"code":"Unavailable","retry":true,"afterMs":1}""");
        await _server.SendAsync("""{"op":"err","id":2,"code":"Unavailable","retry":true,"afterMs":100}""");
        await ExpectAsync("""{"op":"cmd","id":2,"cmd":"unfollow","stream":1}""");
    }

    [Fact]
    public async Task No_more_commands_overtake_an_unanswered_one_than_its_entity_remembers()
    {
        for (var id = 1; id <= 256; id++)
        {
            _ = Lot.SendAsync("bid");
            await _server.ReadAsync();
            if (id > 1)
                await _server.SendAsync($$"""{"op":"ok","id":{{id}}}""");
        }

        _ = Lot.SendAsync("close");

        await _server.SendAsync("""{"op":"err","id":1,"code":"Unavailable","retry":true,"afterMs":1}""");
        Assert.Equal(1, (long?)(await _server.ReadAsync())["id"]);
        await _server.SendAsync("""{"op":"ok","id":1}""");
        Assert.Equal("close", (string?)(await _server.ReadAsync())["name"]);
    }

    [Fact]
    public async Task A_command_is_not_resent_under_a_new_client_id()
    {
        var sending = Lot.SendAsync("close");
        await ExpectAsync(
            """{"op":"cmd","id":1,"cmd":"entityCommand","kind":"auction","entity":"lot-7","name":"close"}"""
        );

        await ReconnectAsync();
        await _server.ReadAsync();
        await _server.SendAsync("""{"op":"welcome","v":1,"client":"c2","token":"t2","resumed":false,"node":"a"}""");

        await Assert.ThrowsAsync<ClientResetException>(() => sending);
    }

    [Fact]
    public async Task The_end_of_the_client_ends_its_streams()
    {
        var following = Lot.FollowAsync(0, _ => { });

        await _client.DisposeAsync();

        Assert.Equal(ErrorCodes.Disposed, (await Assert.ThrowsAsync<ClusterClientException>(() => following)).Code);
    }

    private async Task ReconnectAsync()
    {
        _server.Drop();
        _server = await _node.AcceptedAsync();
    }

    private Task ExpectFollowAsync(long id, long after, long at) =>
        ExpectAsync(
            $$"""{"op":"cmd","id":{{id}},"cmd":"follow","kind":"auction","entity":"lot-7","at":{{at}},"after":{{after}}}"""
        );

    private async Task ExpectAsync(string frame) =>
        Assert.Equal(JsonNode.Parse(frame)!.ToJsonString(), (await _server.ReadAsync()).ToJsonString());
}

namespace ActorCluster.Client.Tests;

public sealed class CommandWindowTests
{
    private readonly CommandWindow _window = new(128);
    private readonly List<ClientEffect> _effects = [];

    public CommandWindowTests() => _window.Open(serverMax: 128, _effects);

    [Fact]
    public void Failing_entities_and_streams_leave_places_for_other_calls()
    {
        Assert.Equal(8, Fail(200, _ => Submit(CommandKind.EntityState, "bad")));
        Assert.Equal(88, Fail(200, i => Submit(CommandKind.EntityCommand, $"lot-{i}")));
        Assert.Equal(24, Fail(200, _ => Submit(CommandKind.Rooms)));
        Assert.Equal(100, Fail(100, _ => Follow()));
        Assert.True(Submit(CommandKind.Renew).WasSent);
        Assert.Equal(600, _window.End().Count);
    }

    [Fact]
    public void A_failed_stream_is_opened_again()
    {
        var follow = Follow();
        _window.RetryLater(follow, afterMs: 1, _effects);

        _window.Resend(follow, _effects);
        _window.Advance(_effects);

        Assert.Same(follow, _window.FindUnanswered(2));
    }

    [Fact]
    public void Calls_that_wait_for_their_entity_keep_their_order_across_a_reconnect()
    {
        var calls = Enumerable.Range(0, 200).Select(_ => Submit(CommandKind.EntityCommand, "lot-7")).ToList();

        _window.Close();
        _window.Open(serverMax: 128, _effects);
        foreach (var call in calls)
        {
            _window.Remove(call);
            _window.Advance(_effects);
        }

        Assert.Equal(Enumerable.Range(1, 200), calls.Select(call => (int)call.Id));
    }

    /// <summary>Rejects each call that is sent for now, and returns their number.</summary>
    private int Fail(int count, Func<int, PendingCommand> call)
    {
        var sent = 0;
        foreach (var command in Enumerable.Range(0, count).Select(call).Where(command => command.WasSent))
        {
            _window.RetryLater(command, afterMs: 1, _effects);
            sent++;
        }

        return sent;
    }

    private PendingCommand Follow()
    {
        var follow = _window.EnqueuePriority(
            CommandKind.Follow,
            "",
            ClientFrames.Body(CommandKind.Follow, "", default)
        );
        _window.Advance(_effects);
        return follow;
    }

    private PendingCommand Submit(CommandKind kind, string? entity = null)
    {
        var command = new PendingCommand(kind, "", ClientFrames.Body(kind, "", default)) { Entity = entity };
        _window.Submit(command, _effects);
        return command;
    }
}

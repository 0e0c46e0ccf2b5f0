using ActorCluster.Entities;

namespace ActorCluster.Tests.Rooms;

public class CommandWindowTests
{
    private static readonly ClientId Client = new(7);
    private readonly CommandWindow _window = new();

    [Fact]
    public void What_was_executed_is_a_repeat_with_its_answer()
    {
        _window.RecordExecuted(Id(1), 41, 3, 0);
        Assert.Equal(CommandLookupResult.Retry, _window.Find(Id(1), out var executed));
        Assert.Equal(new ExecutedCommand(1, 41, 3), executed);
        Assert.Equal(CommandLookupResult.Fresh, _window.Find(Id(2), out _));
    }

    [Fact]
    public void What_fell_out_of_the_window_is_never_executed()
    {
        for (var i = 1; i <= 300; i++)
            _window.RecordExecuted(Id(i), i, 1, 0);
        Assert.Equal(CommandLookupResult.TooOld, _window.Find(Id(44), out _));
        Assert.Equal(CommandLookupResult.Retry, _window.Find(Id(45), out _));
        Assert.True(_window.HasHandled(Client, 44));
    }

    [Fact]
    public void A_refused_command_does_not_run_after_a_later_one()
    {
        _window.RecordHandled(Id(1));
        _window.RecordExecuted(Id(2), 1, 1, 0);
        Assert.Equal(CommandLookupResult.Overtaken, _window.Find(Id(1), out _));
    }

    [Fact]
    public void Clients_of_whom_everything_is_refused_take_no_more_than_their_share_and_push_out_nobody_else()
    {
        _window.RecordHandled(new CommandId(new ClientId(1), 1));
        _window.RecordHandled(Id(1));
        _window.RecordExecuted(Id(2), 1, 1, 0);
        for (var i = 0; i < 3 * CommandWindow.RejectedClientsMax; i++)
            _window.RecordHandled(new CommandId(new ClientId((UInt128)(1_000 + i)), 1));
        Assert.Equal(CommandWindow.RejectedClientsMax + 1, _window.Clients);
        Assert.False(_window.HasHandled(new ClientId(1), 1));
        Assert.Equal(CommandLookupResult.Retry, _window.Find(Id(2), out _));
    }

    [Fact]
    public void A_full_window_forgets_whoever_was_silent_the_longest()
    {
        const int clients = CommandWindow.PerEntityMax / 2;
        for (var i = 1; i <= clients; i++)
        for (var sequence = 1; sequence <= 2; sequence++)
            _window.RecordExecuted(new CommandId(new ClientId((UInt128)i), sequence), 1, 1, i);
        _window.RecordExecuted(new CommandId(new ClientId(1), 3), 1, 1, clients + 1); // Speaks again, so the second is the one.
        Assert.Equal(CommandLookupResult.Retry, _window.Find(new CommandId(new ClientId(1), 1), out _));
        Assert.Equal(CommandLookupResult.Fresh, _window.Find(new CommandId(new ClientId(2), 1), out _));
        Assert.Equal(CommandLookupResult.Retry, _window.Find(new CommandId(new ClientId(3), 1), out _));
        Assert.Equal(CommandWindow.PerEntityMax - 1, _window.Count);
    }

    [Fact]
    public void A_refused_command_may_be_tried_again_while_nothing_came_after_it()
    {
        _window.RecordHandled(Id(1));
        Assert.True(_window.HasHandled(Client, 1));
        Assert.Equal(CommandLookupResult.Fresh, _window.Find(Id(1), out _));
    }

    [Fact]
    public void A_restored_window_knows_what_the_old_one_knew()
    {
        for (var i = 1; i <= 300; i++)
            _window.RecordExecuted(Id(i * 2), i, i % 5, i);
        var copy = new CommandWindow();
        copy.Restore(_window.Save());
        for (var i = 1; i <= 610; i++)
        {
            Assert.Equal(_window.Find(Id(i), out var executed), copy.Find(Id(i), out var copied));
            Assert.Equal(executed, copied);
            Assert.Equal(_window.HasHandled(Client, i), copy.HasHandled(Client, i));
        }
    }

    [Fact]
    public void A_client_silent_for_a_day_is_forgotten()
    {
        _window.RecordExecuted(Id(1), 1, 1, 0);
        _window.Expire((long)CommandWindow.Retention.TotalMilliseconds + 1);
        Assert.Equal(CommandLookupResult.Fresh, _window.Find(Id(1), out _));
    }

    private static CommandId Id(long sequence) => new(Client, sequence);
}

using System.Net;
using System.Text.Json;
using System.Threading.Channels;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

/// <summary>Bot writes, and ann, who owns the room, reads.</summary>
public sealed class StreamedMessageTests(ITestOutputHelper output)
{
    private readonly Channel<string> _pieces = Channel.CreateUnbounded<string>();

    [Fact]
    public async Task Readers_see_one_message_grow_and_the_room_keeps_one()
    {
        var url = $"http://127.0.0.1:{TestPorts.Next()}/";
        using var receiver = new HttpListener { Prefixes = { url } };
        receiver.Start();
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
                options.Webhooks["crm"] = new()
                {
                    Url = url,
                    Secret = "the hook's own secret",
                    Events = "message.sent",
                },
        };
        var nodes = await net.StartInOrderAsync("one", "two");
        var (writer, reader) = (nodes[0].Rooms, nodes[1].Rooms);
        var (writing, seq) = await BeginAsync(writer, "lobby");

        _pieces.Writer.TryWrite("needle \ud83d");
        await SeesAsync(reader, "lobby", seq, "needle ");
        Assert.Equal(RoomRefusal.StillOpen, (await reader.EditAsync("lobby", "bot", seq, "x")).Refusal);
        await reader.ReactAsync("lobby", "ann", seq, "👍");
        _pieces.Writer.TryWrite("\ude00\0\udc00 @ann " + new string('語', 31_983));
        var whole = "needle 😀\0\ufffd @ann " + new string('語', 31_983);
        await SeesAsync(reader, "lobby", seq, whole);
        _pieces.Writer.Complete();

        Assert.Equal((32_000, new StreamResult(seq, StreamState.Complete, whole)), (whole.Length, await writing));
        var message = Assert.Single(await reader.MessagesAsync("lobby"));
        Assert.Equal(
            (whole, StreamState.Complete, false, 1),
            (message.Text, message.Stream, message.IsEdited, message.Reactions.Count)
        );
        Assert.Equal(seq + 2, (await reader.HistoryAsync("lobby"))[^1].Seq);
        Assert.Equal(seq, Assert.Single(await reader.SearchRoomAsync("lobby", "needle")).Seq);
        Assert.Equal(
            (1, 1),
            (await reader.RoomsOfAsync("ann")).Select(own => ((int)own.Unread, own.Mentions)).Single()
        );
        var hook = await receiver.GetContextAsync().WaitAsync(TestCluster.DefaultTimeout);
        var data = (await JsonDocument.ParseAsync(hook.Request.InputStream)).RootElement.GetProperty("data");
        Assert.Equal((seq, whole), (data.GetProperty("seq").GetInt64(), data.GetProperty("text").GetString()));
        hook.Response.Close();
    }

    [Fact]
    public async Task Each_early_end_is_stated()
    {
        await using var net = new TestNet(output)
        {
            Services = (_, services) => services.AddSingleton<IMessageFilter, Censor>(),
        };
        var node = (await net.StartInOrderAsync("one"))[0];
        var rooms = node.Rooms;
        var number = 0;

        await EndsAsync(StreamState.Stopped, RoomRefusal.NotOpen, "so far", async (room, seq) =>
        {
            await rooms.JoinAsync(room, "eve");
            Assert.Equal(RoomRefusal.NotAllowed, (await rooms.StopMessageAsync(room, "eve", seq)).Refusal);
            await rooms.StopMessageAsync(room, "ann", seq);
        });
        await EndsAsync(StreamState.None, RoomRefusal.NotOpen, "", (room, seq) => rooms.DeleteAsync(room, "ann", seq));
        await EndsAsync(StreamState.Interrupted, RoomRefusal.NotInRoom, "so far", (room, _) =>
            rooms.DoAsync(room, "ann", RoomAct.Ban, "bot")
        );
        await EndsAsync(StreamState.Interrupted, RoomRefusal.Closed, "so far", (room, _) =>
            rooms.DoAsync(room, "ann", RoomAct.Close)
        );
        await EndsAsync(StreamState.Interrupted, RoomRefusal.TextTooLong, "so far".PadRight(32_000, 'x'), (_, _) =>
            SendAsync(new string('x', 40_000))
        );
        await EndsAsync(StreamState.Interrupted, RoomRefusal.Filtered, "so far **** for", async (room, seq) =>
        {
            await SendAsync(" da");
            await SeesAsync(rooms, room, seq, "so far da");
            await SendAsync("rn for");
            await SeesAsync(rooms, room, seq, "so far **** for");
            await SendAsync("bidden");
        });

        var (writing, erased) = await BeginAsync(rooms, "erased");
        await SendAsync("secret");
        await SeesAsync(rooms, "erased", erased, "secret");
        await node.Get<IUserData>().EraseAsync("bot");
        await writing;
        Assert.True(Assert.Single(await rooms.MessagesAsync("erased")) is { IsOff: true, Text: "" });
        Assert.Empty(await node.Get<ActorCluster.ChatRooms.RoomsFeature>().Journal.Drafts.RoomsAsync());

        async Task EndsAsync(StreamState state, RoomRefusal why, string text, Func<string, long, Task> cause)
        {
            var room = $"room{++number}";
            var (writing, seq) = await BeginAsync(rooms, room);
            await SendAsync("so far");
            await SeesAsync(rooms, room, seq, "so far");
            await cause(room, seq);
            Assert.Equal(
                new StreamResult(seq, state, text) { Refusal = why },
                await writing.WaitAsync(TestCluster.DefaultTimeout)
            );
            var last = await rooms.WatchMessageAsync(room, seq).LastAsync();
            Assert.Equal((state, text), (last.Stream, last.Text));
        }
    }

    [Theory]
    [InlineData(true, StreamState.Interrupted, "so far")]
    [InlineData(false, StreamState.Complete, "")]
    public async Task An_attempt_that_fails_before_its_first_text_keeps_the_earlier_one(
        bool fails,
        StreamState state,
        string text
    )
    {
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        using var cancel = new CancellationTokenSource();
        var options = new StreamOptions { Once = Guid.NewGuid(), Attempt = 1 };
        var (first, seq) = await BeginAsync(node.Rooms, "job", options, cancel.Token);
        await SendAsync("so far");
        var drafts = node.Get<ActorCluster.ChatRooms.RoomsFeature>().Journal.Drafts;
        await TestCluster.UntilAsync<bool>(
            "the text is stored",
            async () => await drafts.FindAsync("job", seq, "bot") is [{ Text: "so far" }],
            isStored => isStored
        );
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        _pieces.Writer.Complete(fails ? new IOException("gone") : null);

        var failure = await Record.ExceptionAsync(() =>
            node.Rooms.StreamAsync("job", "bot", _pieces.Reader.ReadAllAsync(), options with { Attempt = 2 })
        );

        var ended = await node.Rooms.WatchMessageAsync("job", seq).LastAsync();
        Assert.Equal((fails, state, text), (failure is IOException, ended.Stream, ended.Text));
    }

    [Fact]
    public async Task A_source_that_throws_or_a_cancelled_call_interrupts_and_a_later_attempt_takes_over()
    {
        await using var net = new TestNet(output);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        using var cancel = new CancellationTokenSource();
        var options = new StreamOptions { Once = Guid.NewGuid(), Attempt = 1 };
        var (plain, plainSeq) = await BeginAsync(rooms, "plain", cancel: cancel.Token);
        var (resumable, seq) = await BeginAsync(rooms, "job", options, cancel.Token);
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(plain, resumable));
        Assert.Equal(StreamState.Interrupted, (await rooms.WatchMessageAsync("plain", plainSeq).LastAsync()).Stream);

        var second = rooms.StreamAsync("job", "bot", _pieces.Reader.ReadAllAsync(), options with { Attempt = 2 });
        await SendAsync("second");
        await SeesAsync(rooms, "job", seq, "second");
        var third = await rooms.StreamAsync(
            "job",
            "bot",
            AsyncEnumerable.Repeat("third", 1),
            options with
            {
                Attempt = 3,
            }
        );
        Assert.Equal((new StreamResult(seq, StreamState.Complete, "third"), "third"), (third, (await second).Text));

        var (failing, failed) = await BeginAsync(rooms, "failing");
        await SendAsync("half");
        _pieces.Writer.Complete(new IOException("gone"));
        await Assert.ThrowsAsync<IOException>(() => failing);
        Assert.True(
            await rooms.WatchMessageAsync("failing", failed).SingleAsync()
                is { Stream: StreamState.Interrupted, Text: "half" }
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public async Task A_message_whose_writer_has_crashed_with_its_room_is_interrupted_although_nobody_reads_it()
    {
        await using var net = new TestNet(output);
        var first = (await net.StartInOrderAsync("one"))[0];
        var (writing, seq) = await BeginAsync(first.Rooms, "lobby");
        await SendAsync("stored");
        var drafts = first.Get<ActorCluster.ChatRooms.RoomsFeature>().Journal.Drafts;
        await TestCluster.UntilAsync(
            "it is stored",
            () => drafts.FindAsync("lobby", seq),
            found => found is [{ Text: "stored" }]
        );
        await first.CrashAsync();

        var rooms = (await net.StartInOrderAsync("two"))[0].Rooms;
        var ended = await TestCluster.UntilAsync(
            "it ends",
            () => rooms.HistoryAsync("lobby", seq - 1, 1),
            page => page[0].Stream != StreamState.Open,
            TimeSpan.FromSeconds(90)
        );

        Assert.Equal(
            (StreamState.Interrupted, "stored", false),
            (ended[0].Stream, ended[0].Text, writing.IsCompletedSuccessfully)
        );
    }

    [Fact]
    public async Task History_has_only_messages_that_the_reader_may_see_and_system_messages_can_be_edited()
    {
        await using var net = new TestNet(output);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        var room = RoomName.Private("plans");
        await rooms.CreateAsync(room, "ann");
        var own = await rooms.SayAsync(room, "ann", "early");
        await rooms.DoAsync(room, "ann", RoomAct.Invite, "bob");
        await rooms.JoinAsync(room, "bob");
        var system = await rooms.PostSystemMessageAsync(room, new("0 %"));
        for (var percent = 1; percent <= 5; percent++)
            await rooms.EditSystemMessageAsync(room, system.Seq, $"{percent} %");

        Assert.Equal(["early", "5 %"], (await rooms.MessagesAsync(room, limit: 2)).Select(message => message.Text));
        Assert.Equal("5 %", Assert.Single(await rooms.MessagesAsync(room, reader: "bob")).Text);
        Assert.Empty(await rooms.MessagesAsync(room, reader: "eve"));
        Assert.Equal(RoomRefusal.NotAllowed, (await rooms.EditSystemMessageAsync(room, own.Seq, "x")).Refusal);
    }

    private static Task<RoomEntry> SeesAsync(IChatRooms rooms, string room, long seq, string text) =>
        rooms
            .WatchMessageAsync(room, seq)
            .FirstAsync(entry => entry.Text == text)
            .AsTask()
            .WaitAsync(TestCluster.DefaultTimeout);

    private Task SendAsync(string piece) => _pieces.Writer.WriteAsync(piece).AsTask();

    private async Task<(Task<StreamResult> Writing, long Seq)> BeginAsync(
        IChatRooms rooms,
        string room,
        StreamOptions? options = null,
        CancellationToken cancel = default
    )
    {
        await rooms.JoinAsync(room, "ann", cancel);
        var seq = (await rooms.JoinAsync(room, "bot", cancel)).Seq + 1;
        var writing = rooms.StreamAsync(
            room,
            "bot",
            _pieces.Reader.ReadAllAsync(CancellationToken.None),
            options,
            cancel
        );
        await rooms
            .ListenAsync(room, seq - 1, cancel)
            .FirstAsync(cancel)
            .AsTask()
            .WaitAsync(TestCluster.DefaultTimeout, cancel);
        return (writing, seq);
    }

    private sealed class Censor : IMessageFilter
    {
        public ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel) =>
            new(
                message.Text.Contains("forbidden", StringComparison.Ordinal)
                    ? FilterResult.Reject("No.")
                    : FilterResult.Rewrite(message.Text.Replace("darn", "****", StringComparison.Ordinal))
            );
    }
}

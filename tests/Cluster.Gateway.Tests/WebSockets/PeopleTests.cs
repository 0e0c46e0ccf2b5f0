using System.Threading.Channels;
using ActorCluster.Client;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>What people say of themselves, and what one finds of what they said, through clients.</summary>
public class PeopleTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _ann = $"ann-{Guid.NewGuid():N}";
    private readonly string _bob = $"bob-{Guid.NewGuid():N}";

    [Fact]
    public async Task Whoever_is_watched_is_told_of_first_as_he_is_and_then_when_he_changes()
    {
        await using var ann = await ChatUser.ConnectAsync(_ann, shared.Url);
        var told = Channel.CreateUnbounded<PersonStatus>();
        ann.Client.PeopleChanged += people =>
        {
            foreach (var person in people)
                told.Writer.TryWrite(person);
        };
        await ann.Client.WatchAsync([_bob]);
        Assert.Equal(new PersonStatus(_bob, false), await NextAsync());
        await using var bob = await ChatUser.ConnectAsync(_bob, shared.Url);
        Assert.Equal(new PersonStatus(_bob, true), await NextAsync());
        await bob.Client.SetStatusAsync("doNotDisturb", "until 3 <b>pm</b>");
        Assert.Equal(
            new PersonStatus(_bob, true) { Show = "doNotDisturb", Text = "until 3 <b>pm</b>" },
            await NextAsync()
        );
        await bob.Client.SetStatusAsync("invisible");
        Assert.False((await NextAsync()).IsOnline);

        Task<PersonStatus> NextAsync() => told.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(20));
    }

    [Fact]
    public async Task What_can_be_no_status_and_nobody_to_watch_is_refused_in_words()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        Told(
            await ann.AskAsync(1, "\"cmd\":\"status\",\"show\":\"asleep\""),
            "err",
            "BadCommand",
            "available, away, busy"
        );
        Told(
            await ann.AskAsync(2, "\"cmd\":\"status\",\"show\":\"busy\",\"text\":\"a\\u0000b\""),
            "err",
            "BadCommand",
            "limited to 100 characters"
        );
        Told(
            await ann.AskAsync(3, $"\"cmd\":\"status\",\"show\":\"busy\",\"text\":\"{new string('x', 101)}\""),
            "err",
            "BadCommand",
            "limited to 100 characters"
        );
        Told(
            await ann.AskAsync(4, "\"cmd\":\"watch\",\"users\":[\"\"]"),
            "err",
            "BadCommand",
            "each with a valid name"
        );
        Told(
            await ann.AskAsync(
                5,
                $"\"cmd\":\"watch\",\"users\":[{string.Join(',', Enumerable.Range(0, 1_001).Select(i => $"\"{i}\""))}]"
            ),
            "err",
            "BadCommand",
            "1000 users at most"
        );
    }

    [Fact]
    public async Task One_finds_what_was_said_where_one_is()
    {
        await using var ann = await ChatUser.ConnectAsync(_ann, shared.Url);
        await using var bob = await ChatUser.ConnectAsync(_bob, shared.Url);
        var (room, direct, other) = (
            Guid.NewGuid().ToString("N"),
            RoomAddress.Direct(_bob),
            Guid.NewGuid().ToString("N")
        );
        await ann.Client.JoinAsync(room);
        await ann.Client.JoinAsync(direct);
        await bob.Client.JoinAsync(other);
        var word = $"word{Guid.NewGuid():N}";
        var first = await ann.Client.SayAsync(room, $"the {word}, once");
        await ann.Client.SayAsync(direct, $"the {word.ToUpperInvariant()}, twice");
        await ann.Client.SayAsync(room, "nothing");
        await bob.Client.SayAsync(other, $"the {word}, elsewhere");
        var page = await ann.Client.SearchAsync(word);
        Assert.Equal(
            [(room, $"the {word}, once"), (direct, $"the {word.ToUpperInvariant()}, twice")],
            page.Found.Select(f => (f.Room, f.Item.Text)).OrderBy(f => f.Room != room)
        );
        Assert.Equal((first, 0), ((await ann.Client.SearchAsync(word, room)).Found.Single().Item.Seq, page.Before));
        Assert.Empty((await ann.Client.SearchAsync(word, room, before: first)).Found);
        Assert.Equal(
            ErrorCodes.NotInRoom,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => ann.Client.SearchAsync(word, other))).Code
        );
        Assert.Equal(
            ErrorCodes.BadCommand,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => ann.Client.SearchAsync(new string('x', 101)))).Code
        );
    }
}

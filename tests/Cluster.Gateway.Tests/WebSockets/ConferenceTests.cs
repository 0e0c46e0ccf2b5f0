using System.Collections.Concurrent;
using ActorCluster.Client;
using ActorCluster.Gateway.Tests.Hosts;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>Conferences from end to end: the real client, a real socket, one node.</summary>
public class ConferenceTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _name = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task A_host_lets_somebody_in_who_then_sees_and_says_what_the_others_do()
    {
        await using var ann = await ChatUser.ConnectAsync("ann", shared.Url);
        await using var bob = await ChatUser.ConnectAsync("bob", shared.Url);
        var (annsView, bobsView) = (ann.Client.Conference(_name), bob.Client.Conference(_name));
        var (toAnn, toBob) = (Follow(annsView), Follow(bobsView));
        await annsView.ScheduleAsync(new ConferencePlan { Lobby = true, Expected = 2 });
        await annsView.JoinAsync();
        var waits = new TaskCompletionSource();
        var bobJoins = bobsView.JoinAsync(waits.SetResult);
        await waits.Task.WaitAsync(TimeSpan.FromSeconds(10));
        Assert.Equal(["bob"], (await annsView.StateAsync()).Waiting);
        Assert.Equal(
            ErrorCodes.NotInRoom,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => bobsView.StateAsync())).Code
        );
        await annsView.DoAsync("admit", "bob");
        Assert.Equal(2, (await bobJoins).Members);

        await bobsView.DoAsync("send", media: ["audio", "camera"]);
        await annsView.DoAsync("mute", "bob");
        Assert.Equal(
            ErrorCodes.NotHost,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => bobsView.DoAsync("mute", "ann"))).Code
        );
        var last = await bobsView.SayAsync("hello");
        await Eventually.IsAsync(
            "both have seen it",
            () => toAnn.Any(i => i.Seq == last) && toBob.Any(i => i.Seq == last),
            () => "not yet"
        );
        Assert.Equal(
            ["send bob audio+camera", "mute bob "],
            toBob
                .Where(i => i.Deed is not null)
                .Select(i => $"{i.Deed!.Act} {i.Deed.Whom} {string.Join('+', i.Deed.Media)}")
        );
        var state = await bobsView.StateAsync();
        Assert.Equal(last, state.Seq);
        Assert.Equal(["ann"], state.Hosts);
        Assert.Equal(
            ("bob", true, "audio+camera"),
            (state.People[1].User, state.People[1].Muted, string.Join('+', state.People[1].Media))
        );
        Assert.Empty(ann.ItemsOf(_name)); // A room of the same name is another one.
    }

    [Fact]
    public async Task Whoever_is_removed_or_whose_conference_ends_is_told_so()
    {
        await using var ann = await ChatUser.ConnectAsync("ann", shared.Url);
        await using var bob = await ChatUser.ConnectAsync("bob", shared.Url);
        await using var cid = await ChatUser.ConnectAsync("cid", shared.Url);
        var ended = new ConcurrentQueue<string>();
        foreach (var user in (ChatUser[])[ann, bob, cid])
        {
            user.Client.Conference(_name).Ended += end => ended.Enqueue($"{user.Name} {end.Room == _name} {end.Code}");
            await user.Client.Conference(_name).JoinAsync();
        }
        await ann.Client.Conference(_name).DoAsync("remove", "bob");
        await UntilAsync(1);
        Assert.Equal(
            ErrorCodes.Removed,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => bob.Client.Conference(_name).JoinAsync())).Code
        );
        await ann.Client.Conference(_name).DoAsync("end");
        await UntilAsync(3);
        Assert.Equal(["ann True Ended", "bob True Removed", "cid True Ended"], ended.Order());
        Assert.Equal(
            ErrorCodes.Ended,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => cid.Client.Conference(_name).JoinAsync())).Code
        );

        Task UntilAsync(int count) =>
            Eventually.IsAsync($"{count} were told", () => ended.Count == count, () => string.Join(", ", ended));
    }

    [Fact]
    public async Task A_webinar_shows_its_audience_as_counts_and_its_stage_by_name()
    {
        await using var ann = await ChatUser.ConnectAsync("ann", shared.Url);
        await using var bob = await ChatUser.ConnectAsync("bob", shared.Url);
        await using var eve = await ChatUser.ConnectAsync("eve", shared.Url);
        var (host, first, second) = (
            ann.Client.Conference(_name),
            bob.Client.Conference(_name),
            eve.Client.Conference(_name)
        );
        var toAnn = Follow(host);
        await host.ScheduleAsync(new ConferencePlan { Webinar = true, Lobby = false });
        foreach (var conference in (ClientConference[])[host, first, second])
            await conference.JoinAsync();

        await Eventually.IsAsync(
            "the host has the count",
            () => toAnn.Any(item => item.Members == 3),
            () => $"{toAnn.Count} items"
        );
        var refused = await Assert.ThrowsAsync<CommandRefusedException>(() => first.DoAsync("send", media: ["audio"]));
        await first.DoAsync("hand");
        var staged = await host.DoAsync("stage", "bob");

        await Eventually.IsAsync(
            "the host has all",
            () => toAnn.Any(item => item.Seq == staged),
            () => $"{toAnn.Count} items"
        );
        Assert.Equal(ErrorCodes.NotOnStage, refused.Code);
        Assert.Equal(
            ["hand", "stage"],
            toAnn.Where(item => item.Kind != RoomItemKind.Digest).Select(item => item.Deed?.Act)
        );
        var state = await host.StateAsync();
        Assert.Equal((true, 3), (state.Webinar, state.Members));
        Assert.Equal([("ann", false), ("bob", true)], state.People.Select(person => (person.User, person.Stage)));
    }

    [Fact]
    public async Task A_host_who_catches_up_from_the_journal_gets_the_count_of_the_audience()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, "ann");
        await using var bob = await ChatUser.ConnectAsync("bob", shared.Url);
        await ann.AskAsync(1, $"\"cmd\":\"schedule\",\"conference\":\"{_name}\",\"webinar\":true,\"lobby\":false");
        var joined = await ann.AskAsync(2, $"\"cmd\":\"join\",\"conference\":\"{_name}\"");
        await bob.Client.Conference(_name).JoinAsync();

        await using var other = await TestNode.StartAsync(new MemoryHost("node2", shared.Node.Cluster));
        var hello = $$"""{"op":"hello","v":1,"rooms":[{"conference":"{{_name}}","after":{{joined["seq"]}}}]}""";
        await using var again = await RawClient.GreetAsync(other.Url, "ann", hello);

        var digest = Assert.Single((await again.NextAsync("items"))["items"]!.AsArray())!;
        Assert.Equal((1, 2), ((int)digest["joined"]!, (int)digest["members"]!));
    }

    [Fact]
    public async Task A_user_who_waits_for_the_start_is_told_its_time()
    {
        await using var ann = await ChatUser.ConnectAsync("ann", shared.Url);
        await using var bob = await ChatUser.ConnectAsync("bob", shared.Url);
        var starts = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.AddDays(3).ToUnixTimeSeconds());
        await ann.Client.Conference(_name).ScheduleAsync(new ConferencePlan { Starts = starts, Lobby = false });
        var conference = bob.Client.Conference(_name);
        var told = new TaskCompletionSource<DateTimeOffset?>();

        var joining = conference.JoinAsync(() => told.SetResult(conference.Starts));

        Assert.Equal(starts, await told.Task.WaitAsync(TimeSpan.FromSeconds(10)));
        await ann.Client.Conference(_name).DoAsync("start");
        await joining;
        Assert.Null(conference.Starts);
    }

    [Theory]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"schedule","conference":"x","webinar":"yes"}""",
        "BadCommand",
        "webinar must be true or false"
    )]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"do","conference":"x","act":"fly"}""",
        "BadCommand",
        "act must be one of start, end, lock"
    )]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"do","room":"x","act":"lock"}""",
        "BadCommand",
        "do needs an act: one of invite, remove"
    )]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"do","conference":"x","act":"send","media":["smell"]}""",
        "BadCommand",
        "media must be a list of"
    )]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"schedule","conference":"x","peopleMax":100000}""",
        "BadCommand",
        "1 to 1000 people"
    )]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"schedule","conference":"x","expected":-5}""",
        "BadCommand",
        "people are expected"
    )]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"schedule","conference":"x","starts":"tomorrow"}""",
        "BadCommand",
        "ms since 1970"
    )]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"schedule","conference":"","lobby":true}""",
        "BadRoomName",
        "1 to 64 characters"
    )]
    [InlineData("""{"op":"cmd","id":1,"cmd":"join","room":"\u0002x"}""", "BadRoomName", "1 to 64 characters")]
    [InlineData(
        """{"op":"cmd","id":1,"cmd":"state","conference":"never made"}""",
        "NotInRoom",
        "conference never made"
    )]
    public async Task A_command_that_cannot_be_is_refused_with_its_reason(string frame, string code, string reason)
    {
        await using var client = await RawClient.GreetAsync(shared.Url, "ann");
        await client.SendAsync(frame);
        Told(await client.NextAsync("err"), "err", code, reason);
    }

    private static ConcurrentQueue<RoomItem> Follow(ClientConference conference)
    {
        var seen = new ConcurrentQueue<RoomItem>();
        conference.ItemsReceived += items =>
        {
            foreach (var item in items.Items)
                seen.Enqueue(item);
        };
        return seen;
    }
}

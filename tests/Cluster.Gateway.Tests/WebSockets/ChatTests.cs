using ActorCluster.Client;

namespace ActorCluster.Gateway.Tests;

/// <summary>Chat from end to end: the real client, a real socket, one node.</summary>
public class ChatTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");

    private Uri Url => shared.Url;

    [Fact]
    public async Task What_is_said_reaches_every_member_once_and_in_order_and_the_history_agrees()
    {
        await using var ada = await ChatUser.ConnectAsync("ada", Url);
        await using var bob = await ChatUser.ConnectAsync("bob", Url);
        Assert.Equal(1, await ada.Client.CreateAsync(_room));
        Assert.Equal(new Joined(2, 2), await bob.Client.JoinAsync(_room));
        Assert.Equal(3, await ada.Client.SayAsync(_room, "hello"));
        Assert.Equal(4, await bob.Client.SayAsync(_room, "")); // The empty text is legal.
        Assert.Equal(5, await bob.Client.LeaveAsync(_room));
        Assert.Equal(6, await ada.Client.SayAsync(_room, "alone"));
        await ada.UntilSeenAsync(_room, 6);
        var journal = shared.JournalOf(_room);
        ada.SawTheJournal(_room, 1, journal);
        bob.SawTheJournal(_room, 2, journal);
        Assert.True(bob.ItemsOf(_room).All(i => i.Seq <= 5), "Bob was shown what was said after he left.");
        Assert.Empty(bob.Ended); // He left himself.
        var page = await ada.Client.HistoryAsync(_room, 0, 500);
        Assert.Equal(6, page.Head);
        Assert.Equal([1L, 2, 3, 4, 5, 6], page.Items.Select(i => i.Seq));
        Assert.Equal([3L, 4], (await ada.Client.HistoryAsync(_room, 2, 2)).Items.Select(i => i.Seq));
        Assert.Equal(
            ErrorCodes.NotInRoom,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => bob.Client.HistoryAsync(_room, 0, 10))).Code
        );
        Assert.Equal(
            ErrorCodes.NotInRoom,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => bob.Client.SayAsync(_room, "?"))).Code
        );
        Assert.Equal(
            ErrorCodes.RoomExists,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => bob.Client.CreateAsync(_room))).Code
        );
    }

    [Fact]
    public async Task Sessions_that_share_frames_each_see_their_stay_and_nothing_else()
    {
        const int Users = 70; // More than are told in one item, and more than a room may have for each join to be shown.
        var users = await Task.WhenAll(Enumerable.Range(0, Users).Select(i => ChatUser.ConnectAsync($"user-{i}", Url)));
        var joined = new long[Users];
        await Task.WhenAll(users.Select(async (user, i) => joined[i] = (await user.Client.JoinAsync(_room)).Seq));
        var left = Enumerable.Repeat(long.MaxValue, Users).ToArray();
        // Half of them leave, and some come and go, while others speak: frames are shared, made anew, and ended for one
        // session alone.
        await Task.WhenAll(
            users.Select(
                (user, i) =>
                    Task.Run(async () =>
                    {
                        for (var n = 0; n < 20; n++)
                        {
                            if (i % 2 == 1 && n == i % 20)
                            {
                                left[i] = await user.Client.LeaveAsync(_room);
                                return;
                            }
                            if (i % 5 == 0)
                                await user.Client.SayAsync(_room, $"{i}-{n}");
                            else
                                await Task.Delay(1);
                        }
                    })
            )
        );
        var last = await users[0].Client.SayAsync(_room, "the end");
        await Task.WhenAll(users.Where((_, i) => left[i] == long.MaxValue).Select(u => u.UntilSeenAsync(_room, last)));
        var journal = shared.JournalOf(_room);
        for (var i = 0; i < Users; i++)
        {
            users[i].SawTheJournal(_room, joined[i], journal);
            Assert.True(
                users[i].ItemsOf(_room).All(item => item.Seq <= left[i]),
                $"User {i} left at {left[i]} and was shown {users[i].ItemsOf(_room)[^1].Seq}."
            );
            await users[i].DisposeAsync();
        }
    }

    [Fact]
    public async Task Says_take_effect_in_the_order_of_the_calls()
    {
        await using var ada = await ChatUser.ConnectAsync("ada", Url);
        await ada.Client.JoinAsync(_room);
        var seqs = await Task.WhenAll(Enumerable.Range(0, 1000).Select(i => ada.Client.SayAsync(_room, $"{i}")));
        Assert.Equal(Enumerable.Range(2, 1000).Select(i => (long)i), seqs);
        await ada.UntilSeenAsync(_room, seqs[^1]);
        Assert.Equal(Enumerable.Range(0, 1000).Select(i => $"{i}"), ada.ItemsOf(_room).Select(i => i.Text));
    }

    [Fact]
    public async Task A_command_whose_predecessor_has_not_come_waits_for_it_and_a_repeat_changes_nothing()
    {
        await using var client = await RawClient.GreetAsync(Url, "order");
        await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
        var refused = await client.AskAsync(3, $"\"prev\":2,\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"second\"");
        Assert.Equal(("OutOfOrder", true), ((string)refused["code"]!, (bool)refused["retry"]!));
        Assert.Equal(
            2,
            (long)(await client.AskAsync(2, $"\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"first\""))["seq"]!
        );
        Assert.Equal(
            3,
            (long)
                (await client.AskAsync(3, $"\"prev\":2,\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"second\""))[
                    "seq"
                ]!
        );
        Assert.Equal(
            2,
            (long)(await client.AskAsync(2, $"\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"first\""))["seq"]!
        );
        Assert.Equal(3, (shared.JournalOf(_room)).Count);
    }
}

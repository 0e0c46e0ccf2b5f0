using ActorCluster.Client;

namespace ActorCluster.Gateway.Tests;

public sealed class PinTests
{
    [Fact]
    public async Task Members_see_pins_as_they_happen_and_only_those_of_messages_that_they_may_read()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var lea = await ChatUser.ConnectAsync("lea", node.Url);
        await using var kim = await ChatUser.ConnectAsync("kim", node.Url);
        var room = RoomAddress.Private("team-0123456789abcdef");
        await lea.Client.CreateAsync(room);
        var early = await lea.Client.SayAsync(room, "before kim came");
        await lea.Client.PinMessageAsync(room, early);
        Assert.Equal(
            ErrorCodes.NotInRoom,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => kim.Client.PinnedMessagesAsync(room))).Code
        );
        await lea.Client.DoAsync(room, "invite", "kim");
        await kim.Client.JoinAsync(room);
        var late = await kim.Client.SayAsync(room, "after kim came");

        var rejected = await Assert.ThrowsAsync<CommandRefusedException>(() => kim.Client.PinMessageAsync(room, late));
        await lea.Client.PinMessageAsync(room, late);

        Assert.Equal(ErrorCodes.NotAllowed, rejected.Code);
        Assert.Equal([late, early], (await lea.Client.PinnedMessagesAsync(room)).Found.Select(found => found.Item.Seq));
        Assert.Equal(
            ["after kim came"],
            (await kim.Client.PinnedMessagesAsync(room)).Found.Select(found => found.Item.Text)
        );
        await lea.Client.UnpinMessageAsync(room, late);
        await Eventually.IsAsync("kim has seen both changes", () => Pins().Count == 2, () => $"{Pins().Count}");
        Assert.Equal([(late, false), (late, true)], Pins());

        List<(long, bool)> Pins() =>
            [
                .. kim.ItemsOf(room)
                    .Where(item => item.Kind == RoomItemKind.Pinned)
                    .Select(item => (item.Of, item.IsTakenBack)),
            ];
    }
}

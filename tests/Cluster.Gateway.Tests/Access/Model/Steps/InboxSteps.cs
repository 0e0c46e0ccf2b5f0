namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>Last messages, receipts, choices of notices and the deletion of rooms.</summary>
internal sealed class InboxSteps(Scene scene, RoomSteps rooms) : Steps(scene)
{
    private const long FarAhead = 9_000_000_000_000;

    public IEnumerable<Step> All =>
        [
            new(3, () => CallAsync(Dice.Of(Accounts), "rooms", fields: new() { ["withLast"] = true })),
            new(2, () => OnAsync<ChatModel>(room => CallAsync(Member(room), "receipts", room))),
            new(2, () => OnAsync<ChatModel>(ChooseAsync)),
            new(1, () => OnAsync<ChatModel>(DeleteAsync)),
        ];

    private Task ChooseAsync(ChatModel room) =>
        CallAsync(
            Member(room),
            "notify",
            room,
            Dice.Chance(30)
                ? new() { ["until"] = Dice.Of(0, FarAhead) }
                : new() { ["level"] = Dice.Of("all", "mentions", "none", "default") }
        );

    private async Task DeleteAsync(ChatModel room)
    {
        if (await CallAsync(Leader(room), "deleteRoom", room) is not { IsAccepted: true } || Dice.Chance(25))
            return;
        await rooms.CreateAsync(room);
        await rooms.EnterAsync(room, Outsider(room));
    }
}

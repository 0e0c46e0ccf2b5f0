using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

public sealed class ChatRoomsDataTests(ITestOutputHelper output)
{
    private static readonly JsonElement s_open = JsonElement.Parse("""{"order":17,"state":"open <b>"}""");
    private static readonly JsonElement s_paid = JsonElement.Parse("""{"order":17,"state":"paid"}""");

    [Fact]
    public Task The_application_can_do_what_a_client_can() => ActAsAClientAsync(onPostgres: false);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public Task The_application_can_do_what_a_client_can_on_PostgreSQL() => ActAsAClientAsync(onPostgres: true);

    private async Task ActAsAClientAsync(bool onPostgres)
    {
        using var server = onPostgres ? new PostgresServer() : null;
        await using var net = new TestNet(output);
        var node = net.Start("ann", server?.ConnectionString);
        await node.ServesWithAsync();

        await MessagesCarryDataAsync(node.Rooms, node.Node.Store);
        await RoomsCarryDataAndAreListedAsync(node.Rooms);
        await FilesAreAttachedAsync(node.Rooms);
        await HistoryIsPagedBackwardsAsync(node.Rooms);
    }

    private static async Task MessagesCarryDataAsync(IChatRooms rooms, StoreAddress store)
    {
        Assert.Equal(
            RoomRefusal.NotInRoom,
            (await rooms.PostSystemMessageAsync("shop", new("nobody is here"))).Refusal
        );
        await rooms.JoinAsync("shop", "eve");
        var card = (await rooms.SendAsync("shop", "eve", new("Order 17") { Type = "order", Data = s_open })).Seq;
        await rooms.PostSystemMessageAsync("shop", new("Shipped") { ReplyTo = card });
        await rooms.ReactAsync("shop", "eve", card, "👍");
        await rooms.EditWithDataAsync("shop", "eve", card, "Order 17", s_paid);
        await rooms.EditAsync("shop", "eve", card, "Order 17!");

        var history = await rooms.HistoryAsync("shop", after: 1);
        Assert.Equal(
            ("order", $"{s_paid}", true, "👍"),
            (history[0].Type, $"{history[0].Data}", history[0].IsEdited, history[0].Reactions.Single().Emoji)
        );
        Assert.Equal((true, "", card), (history[1].IsSystem, history[1].User, history[1].Of));
        Assert.Equal(["", $"{s_paid}"], history.TakeLast(2).Select(edit => $"{edit.Data}"));
        Assert.Equal(history, await rooms.HistoryAsync("shop", after: 1));

        await rooms.DeleteAsync("shop", "eve", card);
        var rows = await new StoreReader(store).ReadAsync(
            new($"SELECT message FROM {store.Table("ac_journal")}"),
            row => Encoding.UTF8.GetString(row.GetFieldValue<byte[]>(0))
        );
        Assert.DoesNotContain(rows, row => row.Contains("order", StringComparison.Ordinal));
        var large = JsonElement.Parse($"\"{new string('x', 8_200)}\"");
        await Assert.ThrowsAsync<ArgumentException>(() => rooms.SendAsync("shop", "eve", new("") { Data = large }));
    }

    private static async Task RoomsCarryDataAndAreListedAsync(IChatRooms rooms)
    {
        var (team, direct) = (RoomName.Private("team"), RoomName.Direct("eve", "kim"));
        await rooms.CreateAsync(team, "eve", "Team", "Plans");
        await rooms.JoinAsync(direct, "eve");
        await rooms.JoinAsync("shop", "kim");

        Assert.Equal(RoomRefusal.NotAllowed, (await rooms.SetDataAsync("shop", "kim", "support", s_open)).Refusal);
        Assert.Equal(2, (await rooms.SetDataAsync(team, "eve", "support", s_open)).Seq);
        await rooms.DoAsync(team, "eve", RoomAct.Close);
        Assert.Equal(RoomRefusal.Closed, (await rooms.SetDataAsync(team, "eve", "", null)).Refusal);

        Assert.Equal(
            new RoomInfo(team)
            {
                Title = "Team",
                Topic = "Plans",
                Type = "support",
                Data = s_open,
                Members = 1,
                Head = 3,
            },
            await rooms.InfoAsync(team)
        );
        Assert.Null(await rooms.InfoAsync("nowhere"));
        Assert.Equal("support", (await rooms.RoomsOfAsync("eve")).Single(own => own.Room == team).Type);
        Assert.Equal(
            [new("eve", RoomRole.Owner), new MemberRole("kim", RoomRole.Member)],
            await rooms.RolesAsync("shop")
        );
        var first = await rooms.ListAsync(limit: 2);
        Assert.Equal(
            [direct, team, "shop"],
            first.Concat(await rooms.ListAsync(first[^1].Room, limit: 2)).Select(room => room.Room)
        );
    }

    private static async Task FilesAreAttachedAsync(IChatRooms rooms)
    {
        var content = new byte[ForwardStream.PieceBytes + 5];
        new Random(7).NextBytes(content);
        var file = await rooms.UploadAsync("shop", "eve", "invoice.bin", content);

        Assert.Equal(
            RoomRefusal.NoSuchFile,
            (await rooms.SendAsync("shop", "kim", new("stolen") { Files = [file] })).Refusal
        );
        await rooms.SendAsync("shop", "eve", new("here") { Files = [file] });

        Assert.Equal([file], Assert.Single(await rooms.HistoryBeforeAsync("shop", limit: 1)).Files);
        Assert.Equal(content, await rooms.DownloadAsync("shop", file.Id));
        Assert.Null(await rooms.DownloadAsync(RoomName.Private("team"), file.Id));
        Assert.False(
            (
                await Assert.ThrowsAsync<ChatRoomException>(() =>
                    rooms.UploadAsync("shop", "stranger", "a.txt", content)
                )
            ).IsTransient
        );
    }

    private static async Task HistoryIsPagedBackwardsAsync(IChatRooms rooms)
    {
        await rooms.JoinAsync("long", "eve");
        for (var i = 2; i <= 7; i++)
            await rooms.SayAsync("long", "eve", $"Line {i}");

        Assert.Equal([5, 6, 7], (await rooms.HistoryBeforeAsync("long", limit: 3)).Select(entry => entry.Seq));
        Assert.Equal([1], (await rooms.HistoryBeforeAsync("long", before: 2, limit: 3)).Select(entry => entry.Seq));
        Assert.Empty(await rooms.HistoryBeforeAsync("long", before: 1));
        Assert.Equal(
            [4, 3],
            (await rooms.SearchRoomAsync("long", "line", before: 5, limit: 2)).Select(entry => entry.Seq)
        );
    }
}

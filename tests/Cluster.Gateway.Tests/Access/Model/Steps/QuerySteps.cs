using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>All that only reads, and what users say of themselves.</summary>
internal sealed class QuerySteps(Scene scene) : Steps(scene)
{
    private const long PageMax = 100;

    public IEnumerable<Step> All =>
        [
            new(5, () => OnAsync<RoomModel>(room => HistoryAsync(room, Member(room)))),
            new(3, () => OnAsync<RoomModel>(room => SearchAsync(room, Member(room)))),
            new(3, () => SearchAsync(null, Dice.Of(Users))),
            new(5, () => CallAsync(Dice.Of(Users), "rooms")),
            new(2, RecountAsync),
            new(3, () => OnAsync<ChatModel>(AboutMessagesAsync)),
            new(1, () => OnAsync<ChatModel>(room => CallAsync(Dice.Of(Users), "inviter", room))),
            new(2, () => CallAsync(Dice.Of(Users), "mentions", fields: Page())),
            new(3, () =>
                OnAsync<ChatModel>(room => CallAsync(Dice.Of(UsersOf(room)), Dice.Of("info", "pinnedMessages"), room))
            ),
            new(2, () => OnAsync<RoomModel>(room => MembersAsync(room, Dice.Of(UsersOf(room))))),
            new(1, () =>
                CallAsync(Dice.Of(Users), "directory", fields: new() { ["limit"] = PageMax, ["text"] = Dice.Tag })
            ),
            new(1, () =>
                CallAsync(
                    Dice.Mostly(Accounts, user => World.Policy.IsAdmin(user, PolicyModel.AllRooms)),
                    "allRooms",
                    fields: Page()
                )
            ),
            new(1, () => CallAsync(Dice.Of(Users), Dice.Of("blocked", "blocked", "ping"))),
            new(2, () => AboutAsync(Dice.Of(Users), Dice.Of("presence", "presence", "users"))),
            new(2, () =>
                CallAsync(
                    Dice.Of(Accounts),
                    "status",
                    fields: new() { ["show"] = Dice.Of("available", "busy", "invisible"), ["text"] = Dice.Marker() }
                )
            ),
            new(1, () =>
                CallAsync(
                    Dice.Of(Accounts),
                    "renew",
                    fields: new() { ["accessToken"] = Scene.TokenOf(Scene.ClientOf(Dice.Of(Accounts))) }
                )
            ),
        ];

    public static JsonObject Page() => new() { ["limit"] = PageMax };

    public Task AboutAsync(string user, string query) =>
        CallAsync(user, query, fields: new() { ["users"] = ApplicationTransport.ArrayOf(Accounts) });

    public Task MembersAsync(RoomModel room, string user) =>
        CallAsync(user, "members", room, new() { ["limit"] = PageMax, ["invited"] = Dice.Chance(25) });

    public Task HistoryAsync(RoomModel room, string user) =>
        CallAsync(
            user,
            "history",
            room,
            Dice.Below(4) switch
            {
                0 => new() { ["after"] = Dice.Below(room.Head + 3), ["limit"] = Dice.Of(3, PageMax) },
                1 => new() { ["before"] = 1 + Dice.Below(room.Head + 3), ["limit"] = Dice.Of(3, PageMax) },
                _ => new() { ["after"] = 0L, ["limit"] = PageMax },
            }
        );

    public Task SearchAsync(RoomModel? room, string user)
    {
        var fields = Page();
        fields["text"] = Dice.Chance(75) ? "words" : Dice.FormerMarker();
        if (Dice.Chance(15))
            fields["author"] = Dice.Of(Accounts);
        if (room?.Log.Find(entry => entry.Reply > 0) is { } reply && Dice.Chance(30))
            fields["reply"] = reply.Reply;
        return Scene.CallAsync(new Call(user, "search", room) { Fields = fields });
    }

    private Task AboutMessagesAsync(ChatModel room)
    {
        var seqs = room.Log.Select(entry => entry.Reply).Where(root => root > 0).Append(1 + Dice.Below(room.Head + 2));
        var fields = new JsonObject
        {
            ["seqs"] = new JsonArray([.. seqs.Distinct().TakeLast(10).Select(seq => (JsonNode)seq)]),
        };
        return CallAsync(Member(room), Dice.Of("threads", "threads", "threads", "answers"), room, fields);
    }

    /// <summary>
    /// Lists right after the stored counts have caught up, so that later steps change what is stored.
    /// </summary>
    private async Task RecountAsync()
    {
        var store = JournalStore.Of(Scene.Node.Get<ActorSystem>());
        var writer = new UncountedWriter(store.Address, store.WriteAsync);
        await writer.StepAsync(default);
        await writer.CleanUpAsync(default);
        var replies = new ReplyWriter(store.Address, store.WriteAsync);
        await replies.StepAsync(default);
        await replies.CleanUpAsync(default);
        foreach (var user in Accounts)
            await CallAsync(user, "rooms");
    }
}

using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>Making, joining, leaving and managing rooms.</summary>
internal sealed class RoomSteps(Scene scene) : Steps(scene)
{
    public IEnumerable<Step> All =>
        [
            new(5, () => OnAsync<RoomModel>(room => EnterAsync(room, Outsider(room)))),
            new(5, () => OnAsync<RoomModel>(room => JoinAsync(room, Dice.Of(UsersOf(room))))),
            new(1, () => OnAsync<ChatModel>(CreateAsync)),
            new(4, () => OnAsync<RoomModel>(room => CallAsync(Member(room), "leave", room))),
            new(3, () => OnAsync<GroupModel>(room => DoAsync(room, Member(room), "invite", Outsider(room)))),
            new(3, () =>
                OnAsync<GroupModel>(room =>
                    DoAsync(room, Leader(room), Dice.Of("remove", "ban", "ban", "forgive"), Dice.Of(Accounts))
                )
            ),
            new(3, () =>
                OnAsync<GroupModel>(room =>
                    DoAsync(room, Leader(room), Dice.Of("owner", "moderator", "member", "guest"), Member(room))
                )
            ),
            new(3, () =>
                OnAsync<ChatModel>(room =>
                    CallAsync(
                        Leader(room),
                        "do",
                        room,
                        new() { ["act"] = Dice.Of("title", "topic"), ["text"] = Dice.Marker() }
                    )
                )
            ),
            new(1, () =>
                OnAsync<GroupModel>(room =>
                    CallAsync(Leader(room), "do", room, new() { ["act"] = room.IsClosed ? "open" : "close" })
                )
            ),
            new(1, () =>
                OnAsync<ChatModel>(room => CallAsync(Leader(room), "setData", room, new() { ["data"] = Dice.Marker() }))
            ),
            new(4, () =>
                OnAsync<ConversationModel>(room =>
                    CallAsync(Member(room), "block", room, new() { ["off"] = Dice.Chance(35) })
                )
            ),
        ];

    public Task CreateAsync(ChatModel room) =>
        CallAsync(
            Dice.Of(UsersOf(room)),
            "create",
            room,
            room is GroupModel
                ? new()
                {
                    ["title"] = Dice.Marker(),
                    ["topic"] = Dice.Marker(),
                    ["sharedHistory"] = room.Kind == "private" && Dice.Chance(30),
                }
                : []
        );

    public Task<Answer?> JoinAsync(RoomModel room, string user) =>
        CallAsync(user, "join", room, Dice.Chance(40) ? new() { ["newest"] = Dice.Of(0L, 3L, 100L) } : []);

    /// <summary>Joins, after the invitation or admission that it takes.</summary>
    public async Task EnterAsync(RoomModel room, string user)
    {
        if (room.Kind == "private")
            await DoAsync(room, Leader(room), "invite", user);
        if (await JoinAsync(room, user) is not { Code: "Waiting" })
            return;
        if (Dice.Chance(50))
            await CallAsync("", "say", room, new() { ["text"] = $"words {Dice.Marker()}" });
        await DoAsync(room, Leader(room), "admit", user);
        await JoinAsync(room, user);
    }

    private Task<Answer?> DoAsync(RoomModel room, string user, string act, string whom) =>
        CallAsync(
            user,
            "do",
            room,
            new JsonObject
            {
                ["act"] = act,
                ["whom"] = room is ConferenceModel || Accounts.Contains(whom) ? whom : user,
            }
        );
}

using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>The application's own calls for a user, with their results in the shape of the client protocol.</summary>
internal sealed class ApplicationTransport(ModelNode node) : ITransport
{
    private IChatRooms Rooms => node.Get<IChatRooms>();

    private IConferences Conferences => node.Get<IConferences>();

    public static JsonObject ItemOf(RoomEntry entry) =>
        new()
        {
            ["seq"] = entry.Seq,
            ["answers"] = entry.Answers,
            ["kind"] = entry.Kind switch
            {
                RoomEntryKind.Said => "message",
                RoomEntryKind.DataSet => "data",
                RoomEntryKind.RoomDeleted => "roomDeleted",
                var kind => $"{kind}".ToLowerInvariant(),
            },
            ["user"] = entry.User,
            ["text"] = entry.Text,
            ["data"] = $"{entry.Data} {string.Join(' ', entry.Files.Select(file => file.Name))}",
            ["reactions"] = new JsonObject(
                entry.Reactions.ToDictionary(
                    reaction => reaction.Emoji,
                    JsonNode? (reaction) => ArrayOf(reaction.Users)
                )
            ),
        };

    public static JsonArray ArrayOf(IEnumerable<string> texts) =>
        new([.. texts.Select(text => JsonValue.Create(text))]);

    public static bool Carries(Call call) =>
        !call.Flag("streamed")
        && call.Fields["thumbnails"] is null
        && (
            call.Room is ConferenceModel
                ? call.Name is "join" or "leave" or "say" or "delete" or "do"
                : call.Name
                    is "create"
                        or "join"
                        or "leave"
                        or "say"
                        or "edit"
                        or "delete"
                        or "react"
                        or "pinMessage"
                        or "unpinMessage"
                        or "do"
                        or "setData"
                        or "block"
                        or "read"
                        or "rooms"
                        or "search"
                        or "mentions"
                        or "blocked"
                        or "directory"
                        or "history"
                        or "pinnedMessages"
                        or "members"
                        or "stopMessage"
                        or "deleteRoom"
                        or "receipts"
                    || (call.Name == "notify" && call.Room!.Stays.ContainsKey(call.User))
                    || call is { Name: "info", Room.Exists: true }
        );

    public async Task<Answer> SendAsync(Call call)
    {
        if (await QueryAsync(call) is { } body)
            return new Answer(Outcome.Accepted, body);
        if (call.Flag("effect"))
            return new Answer(
                await Notes.OutcomeOfAsync(node, new(call.Text("text"), PostIn: Addresses.KeyOf(call.Room!))),
                new JsonObject { ["seq"] = await HeadAsync(call.Room!) }
            );
        var reply = await (
            call.Room is ConferenceModel
                ? InConferenceAsync(call, call.Room.Name)
                : InChatAsync(call, Addresses.KeyOf(call.Room!))
        );
        return new Answer(
            reply.Refusal == RoomRefusal.None ? Outcome.Accepted : $"{reply.Refusal}",
            new JsonObject { ["seq"] = reply.Seq }
        );
    }

    /// <summary>Waits until the conference is as expected, or for too long.</summary>
    public async Task<ConferenceView> ViewAsync(ConferenceModel room, Func<ConferenceView, bool>? isSettled = null)
    {
        using var limit = new CancellationTokenSource(ModelRun.Patience);
        using var again = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (true)
        {
            var view = (await Conferences.ViewAsync(room.Name))!;
            if (isSettled?.Invoke(view) != false || limit.IsCancellationRequested)
                return view;
            await again.WaitForNextTickAsync();
        }
    }

    public async Task<long> HeadAsync(RoomModel room) =>
        room is ConferenceModel ? (await Conferences.ViewAsync(room.Name))?.Seq ?? 0
        : (await Rooms.HistoryBeforeAsync(Addresses.KeyOf(room), limit: 1)) is [var newest] ? newest.Seq
        : 0;

    public override string ToString() => "application";

    private static JsonElement? DataOf(Call call) =>
        call.Text("data") is { Length: > 0 } data ? JsonElement.Parse($"\"{data}\"") : null;

    private static ChatMessage MessageOf(Call call) =>
        new(call.Text("text"))
        {
            ReplyTo = call.Number("reply") ?? 0,
            Answers = call.Number("answers") ?? 0,
            Data = DataOf(call),
            Files = [.. call.List("files").Select(id => new MessageFile(id, "", "", 0))],
        };

    private static JsonObject Addressed(string room, string user, JsonObject fields)
    {
        fields[Addresses.FieldOf(room)] = RoomName.DisplayOf(room).Split(',').First(name => name != user);
        return fields;
    }

    private static JsonObject ListOf<T>(string name, IEnumerable<T> values, Func<T, JsonNode> write) =>
        new() { [name] = new JsonArray([.. values.Select(write)]) };

    private static JsonObject FoundOf(SearchResult result, string user) =>
        ListOf("found", result.Messages, found =>
            Addressed(found.Room, user, new() { ["item"] = ItemOf(found.Entry) })
        );

    private static JsonObject InfoOf(RoomInfo info, string user) =>
        Addressed(
            info.Room,
            user,
            new()
            {
                ["texts"] = $"{info.Title} {info.Topic} {info.Data}",
                ["members"] = info.Members,
                ["head"] = info.Head,
            }
        );

    private static JsonObject MemberOf(string user, RoomRole role) =>
        new() { ["user"] = user, ["role"] = $"{role}".ToLowerInvariant() };

    private static JsonObject OwnOf(OwnRoom own, string user) =>
        Addressed(
            own.Room,
            user,
            new()
            {
                ["role"] = own.Since > 0 ? $"{own.Role}".ToLowerInvariant() : null,
                ["title"] = own.Title,
                ["notify"] = own.Notify == default ? null : $"{own.Notify}".ToLowerInvariant(),
                ["mutedUntil"] = own.MutedUntil?.ToUnixTimeMilliseconds(),
                ["last"] = own.LastMessage is { } last ? ItemOf(last) : null,
                ["unread"] = own.Unread,
                ["mentions"] = (long)own.Mentions,
            }
        );

    private async Task<JsonObject?> QueryAsync(Call call)
    {
        var user = call.User;
        var room = call.Room is null ? "" : Addresses.KeyOf(call.Room);
        var limit = (int)(call.Number("limit") ?? 0);
        switch (call.Name)
        {
            case "read":
                await Rooms.ReadUpToAsync(room, user, call.Number("seq")!.Value);
                return [];
            case "notify" when call.Number("until") is { } until:
                await Rooms.MuteAsync(room, user, until > 0 ? DateTimeOffset.FromUnixTimeMilliseconds(until) : null);
                return [];
            case "notify":
                await Rooms.SetNotifyAsync(room, user, Enum.Parse<NotifyLevel>(call.Text("level"), ignoreCase: true));
                return [];
            case "receipts":
                return ListOf("receipts", await Rooms.ReceiptsAsync(room), receipt => new JsonObject
                {
                    ["user"] = receipt.User,
                    ["read"] = receipt.Read,
                });
            case "rooms" when call.Flag("withLast"):
                return ListOf("rooms", await Rooms.InboxOfAsync(user), own => OwnOf(own, user));
            case "rooms":
                return ListOf("rooms", await Rooms.RoomsOfAsync(user), own => OwnOf(own, user));
            case "history" when call.Number("after") is { } after:
                return ListOf("items", await Rooms.HistoryAsync(room, after, limit), ItemOf);
            case "history":
                return ListOf(
                    "items",
                    await Rooms.HistoryBeforeAsync(room, call.Number("before")!.Value, limit),
                    ItemOf
                );
            case "pinnedMessages":
                return ListOf("found", await Rooms.PinnedMessagesAsync(room), pin =>
                    Addressed(room, user, new() { ["item"] = ItemOf(pin) })
                );
            case "info":
                return InfoOf((await Rooms.InfoAsync(room))!, user);
            case "directory":
                return ListOf("listed", (await Rooms.DirectoryAsync(call.Text("text"))).Rooms, info =>
                    InfoOf(info, user)
                );
            case "members" when call.Flag("invited"):
                return ListOf("members", await Rooms.InvitedAsync(room), invited => MemberOf(invited, RoomRole.Member));
            case "members":
                return ListOf("members", await Rooms.RolesAsync(room), member => MemberOf(member.User, member.Role));
            case "blocked":
                return new() { ["blocked"] = ArrayOf(await Rooms.BlockedAsync(user)) };
            case "mentions":
                return FoundOf(await Rooms.MentionsOfAsync(user, limit: limit), user);
            case "search":
                var query = new SearchQuery
                {
                    Text = call.Text("text"),
                    Room = call.Room is null ? null : room,
                    Author = (string?)call.Fields["author"],
                    ReplyTo = call.Number("reply") ?? 0,
                    Limit = limit,
                };
                return FoundOf(await Rooms.FindMessagesAsync(user, query), user);
            default:
                return null;
        }
    }

    private Task<RoomReply> InChatAsync(Call call, string room)
    {
        var user = call.User;
        var seq = call.Number("seq") ?? 0;
        return call.Name switch
        {
            "create" when call.Flag("sharedHistory") => Rooms.CreateWithHistoryAsync(
                room,
                user,
                call.Text("title"),
                call.Text("topic")
            ),
            "deleteRoom" => Rooms.DeleteRoomAsync(room, user),
            "create" => Rooms.CreateAsync(room, user, call.Text("title"), call.Text("topic")),
            "join" => Rooms.JoinAsync(room, user),
            "leave" => Rooms.LeaveAsync(room, user),
            "say" when user.Length == 0 => Rooms.PostSystemMessageAsync(room, MessageOf(call)),
            "say" => Rooms.SendAsync(room, user, MessageOf(call)),
            "edit" => Rooms.EditAsync(room, user, seq, call.Text("text")),
            "delete" => Rooms.DeleteAsync(room, user, seq),
            "react" => Rooms.ReactAsync(room, user, seq, call.Text("text"), call.Flag("off")),
            "stopMessage" => Rooms.StopMessageAsync(room, user, seq),
            "pinMessage" => Rooms.PinMessageAsync(room, user, seq),
            "unpinMessage" => Rooms.UnpinMessageAsync(room, user, seq),
            "do" => Rooms.DoAsync(
                room,
                user,
                Enum.Parse<RoomAct>(call.Act, ignoreCase: true),
                (string?)call.Fields["whom"],
                call.Text("text")
            ),
            "setData" => Rooms.SetDataAsync(room, user, "", DataOf(call)),
            _ => Rooms.BlockAsync(user, call.Room!.NameFor(user), call.Flag("off")),
        };
    }

    private Task<RoomReply> InConferenceAsync(Call call, string conference) =>
        call.Name switch
        {
            "join" => Conferences.JoinAsync(conference, call.User),
            "leave" => Conferences.LeaveAsync(conference, call.User),
            "say" when call.User.Length == 0 => Conferences.PostSystemMessageAsync(conference, MessageOf(call)),
            "say" => Conferences.SendAsync(conference, call.User, MessageOf(call)),
            "do" => Conferences.DoAsync(
                conference,
                call.User,
                Enum.Parse<ConferenceAct>(call.Act, ignoreCase: true),
                (string?)call.Fields["whom"],
                call.Act == "send" ? MediaKinds.Audio : MediaKinds.None
            ),
            _ => Conferences.DeleteAsync(conference, call.User, call.Number("seq")!.Value),
        };
}

using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Gateway;

/// <summary>The routes of the HTTP API that read. A page that is not the last has <c>next</c>, to be sent back as <c>cursor</c>.</summary>
internal static class ApiQueries
{
    private const int DefaultLimit = 50;

    public static async Task OwnRoomsAsync(ApiCall call)
    {
        var (cursor, limit) = (call.Input.Cursor, LimitOf(call));
        if (Rejections.UnlessLimit(limit, GatewayLimits.ListMax, "A list of rooms") is { } invalid)
            throw new ApiProblem(invalid);
        List<OwnRoom> own = [];
        for (var skip = 0L; skip < OwnRooms.SearchedMax; )
        {
            var some = await call.AskAsync(new OwnRoomsRequest(skip)).ConfigureAwait(false);
            own.AddRange(some.Rooms);
            skip = some.Next > 0 ? some.Next : long.MaxValue;
        }

        // By key, because the order of activity changes between two pages.
        var rest = own.DistinctBy(room => room.Room)
            .Where(room => string.CompareOrdinal(room.Room, cursor) > 0)
            .OrderBy(room => room.Room, StringComparer.Ordinal)
            .ToList();
        var page = rest.Take((int)limit).ToList();
        await call.ReplyAsync(w =>
            {
                RoomFrames.WriteOwn(w, page, call.Caller.User);
                if (page.Count < rest.Count)
                    WriteNext(w, page[^1].Room);
            })
            .ConfigureAwait(false);
    }

    public static async Task AllRoomsAsync(ApiCall call)
    {
        var (rooms, next) = await call.AskAsync(new AllRoomsRequest(call.Input.Cursor, LimitOf(call)))
            .ConfigureAwait(false);
        await call.ReplyAsync(w =>
            {
                w.WriteStartArray("rooms");
                foreach (var room in rooms)
                {
                    w.WriteStartObject();
                    WriteAnyAddress(w, room.Room);
                    RoomFrames.WriteInfo(w, room);
                    w.WriteEndObject();
                }
                w.WriteEndArray();
                if (next.Length > 0)
                    WriteNext(w, next);
            })
            .ConfigureAwait(false);
    }

    public static async Task RoomAsync(ApiCall call)
    {
        var room = await call.RoomAsync().ConfigureAwait(false);
        if (ConferenceKey.Is(room))
        {
            var (state, status) = await call.AskAsync(new ConferenceStateRequest(room)).ConfigureAwait(false);
            await call.ReplyAsync(w => ConferenceFrames.WriteState(w, state, status, call.Caller.User))
                .ConfigureAwait(false);
            return;
        }
        var info = await call.AskAsync(new RoomInfoRequest(room)).ConfigureAwait(false);
        await call.ReplyAsync(w => RoomFrames.WriteInfo(w, info ?? new RoomInfo(room))).ConfigureAwait(false);
    }

    public static async Task DirectoryAsync(ApiCall call)
    {
        var page = await call.AskAsync(
                new DirectoryRequest(call.Input.Text("text") ?? "", call.Input.Cursor, LimitOf(call))
            )
            .ConfigureAwait(false);
        await call.ReplyAsync(w =>
            {
                RoomFrames.WriteListed(w, page.Rooms);
                if (page.Next.Length > 0)
                    WriteNext(w, page.Next);
            })
            .ConfigureAwait(false);
    }

    public static async Task BlockedAsync(ApiCall call)
    {
        var users = await call.AskAsync(new BlockedUsersRequest()).ConfigureAwait(false);
        await call.ReplyAsync(w => UserFrames.WriteBlocked(w, users)).ConfigureAwait(false);
    }

    public static async Task MembersAsync(ApiCall call, bool invited)
    {
        var room = await call.RoomAsync().ConfigureAwait(false);
        var members = await call.AskAsync(
                new MembersRequest(room, call.Input.Cursor, LimitOf(call)) { Invited = invited }
            )
            .ConfigureAwait(false);
        await call.ReplyAsync(w =>
            {
                RoomFrames.WriteMembers(w, members);
                if (members.Count == LimitOf(call))
                    WriteNext(w, members[^1].User);
            })
            .ConfigureAwait(false);
    }

    /// <summary>Backwards from the newest event or from <c>before</c>, or with <c>after</c> forwards. The cursor keeps the direction.</summary>
    public static async Task HistoryAsync(ApiCall call)
    {
        var (from, isBackwards) = call.Input.Cursor switch
        {
            ['>', .. var after] => (ApiInput.NumberOf("cursor", after), false),
            { Length: > 0 } before => (ApiInput.NumberOf("cursor", before), true),
            _ => (call.Input.Number("after"), call.Input.Number("before")) switch
            {
                (not null, > 0) => throw ApiProblem.Invalid("Give after or before, not both."),
                ({ } after, _) => (after, false),
                (_, > 0 and long before) => (before, true),
                _ => (long.MaxValue, true),
            },
        };
        var room = await call.RoomAsync().ConfigureAwait(false);
        var request = new HistoryRequest(room, from, isBackwards, LimitOf(call))
        {
            OnlyMessages = call.Input.Flag("onlyMessages"),
        };
        var page = await call.AskAsync(request).ConfigureAwait(false);
        await call.ReplyAsync(w =>
            {
                HistoryFrames.Write(w, page);
                if (page.Next > 0)
                    WriteNext(w, $"{(isBackwards ? "" : ">")}{page.Next}");
            })
            .ConfigureAwait(false);
    }

    public static async Task SearchAsync(ApiCall call)
    {
        var room = call.Input.Address is null ? null : await call.RoomAsync().ConfigureAwait(false);
        var (named, _) = await call.ResolveAsync(
                call.Bare("search") with
                {
                    Room = null,
                    Fields = new() { Author = call.Input.Text("author") ?? "" },
                }
            )
            .ConfigureAwait(false);
        var query = new MessageQuery(call.Input.Text("text") ?? "")
        {
            Author = named.Fields.Author,
            ReplyTo = call.Input.Number("reply") ?? 0,
            Since = call.Input.Time("since") ?? 0,
            Until = call.Input.Time("until") ?? long.MaxValue,
        };
        await ReplyAsync(call, new SearchRequest(room, query, LimitOf(call), BeforeOf(call))).ConfigureAwait(false);
    }

    public static Task MentionsAsync(ApiCall call) =>
        ReplyAsync(call, new MentionsRequest(LimitOf(call), BeforeOf(call)));

    public static async Task PinsAsync(ApiCall call) =>
        await ReplyAsync(call, new PinnedMessagesRequest(await call.RoomAsync().ConfigureAwait(false), BeforeOf(call)))
            .ConfigureAwait(false);

    public static async Task PresenceAsync(ApiCall call)
    {
        var (asked, _) = await call.ResolveAsync(call.Bare("presence") with { Users = call.Input.List("users") })
            .ConfigureAwait(false);
        var people = await call.AskAsync(new PresenceQuery(asked.Users) { Unknown = asked.Unknown.Length })
            .ConfigureAwait(false);
        await call.ReplyAsync(w =>
            {
                UserFrames.WritePeople(w, people);
                UserFrames.WriteUnknown(w, asked.Unknown);
            })
            .ConfigureAwait(false);
    }

    public static async Task UsersAsync(ApiCall call)
    {
        var (asked, _) = await call.ResolveAsync(call.Bare("users") with { Users = call.Input.List("users") })
            .ConfigureAwait(false);
        var request = new UsersRequest(asked.Users, call.Input.Text("text"), LimitOf(call))
        {
            Unknown = asked.Unknown.Length,
        };
        var profiles = await call.AskAsync(request).ConfigureAwait(false);
        await call.ReplyAsync(w => UserFrames.WriteProfiles(w, profiles)).ConfigureAwait(false);
    }

    private static async Task ReplyAsync(ApiCall call, Request<MessagePage> request)
    {
        var page = await call.AskAsync(request).ConfigureAwait(false);
        await call.ReplyAsync(w =>
            {
                if (RoomFrames.WriteFound(w, page, call.Input.Address, call.Caller.User) is > 0 and var before)
                    WriteNext(w, $"{before}");
            })
            .ConfigureAwait(false);
    }

    private static long LimitOf(ApiCall call) => call.Input.Number("limit") ?? DefaultLimit;

    private static long BeforeOf(ApiCall call) =>
        call.Input.Cursor is { Length: > 0 } cursor
            ? ApiInput.NumberOf("cursor", cursor)
            : call.Input.Number("before") ?? 0;

    private static void WriteNext(Utf8JsonWriter w, string position) =>
        w.WriteString("next", Base64Url.EncodeToString(Encoding.UTF8.GetBytes(position)));

    /// <summary>The caller need not be one of a conversation's users, so both are named.</summary>
    private static void WriteAnyAddress(Utf8JsonWriter w, string room)
    {
        if (RoomKey.KindOf(room) != RoomKind.Direct)
        {
            ServerFrames.WriteAddress(w, room);
            return;
        }
        w.WriteStartArray("users");
        foreach (var user in RoomKey.PeopleOf(room))
            w.WriteStringValue(user);
        w.WriteEndArray();
    }
}

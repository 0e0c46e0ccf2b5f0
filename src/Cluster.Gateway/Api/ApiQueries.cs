using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Search;

namespace ActorCluster.Gateway;

/// <summary>
/// The handlers of the read-only HTTP API routes. Every page except the last has a <c>next</c> value, which the client
/// sends back as <c>cursor</c>.
/// </summary>
internal static class ApiQueries
{
    private const int DefaultLimit = 50;

    public static async Task OwnRoomsAsync(ApiCall call)
    {
        var cursor = call.Input.Cursor;
        var limit = LimitOf(call);
        if (Rejections.ValidatePageSize(limit, GatewayLimits.ListMax, "A list of rooms") is { } invalid)
            throw new ApiProblem(invalid);
        List<OwnRoom> ownRooms = [];
        for (var skip = 0L; skip < OwnRooms.SearchedMax; )
        {
            var batch = await call.DispatchAsync(new OwnRoomsRequest(skip) { WithLast = call.Input.Flag("withLast") })
                .ConfigureAwait(false);
            ownRooms.AddRange(batch.Rooms);
            skip = batch.Next > 0 ? batch.Next : long.MaxValue;
        }

        // The whole list is loaded above and paged here by room key, because its order by activity can change between
        // two pages.
        var rest = ownRooms
            .DistinctBy(room => room.Room)
            .Where(room => string.CompareOrdinal(room.Room, cursor) > 0)
            .OrderBy(room => room.Room, StringComparer.Ordinal)
            .ToList();
        var page = rest.Take((int)limit).ToList();
        await call.ReplyAsync(json =>
            {
                RoomFrames.WriteOwnRooms(json, page, call.Caller.User);
                if (page.Count < rest.Count)
                    WriteNext(json, page[^1].Room);
            })
            .ConfigureAwait(false);
    }

    public static async Task AllRoomsAsync(ApiCall call)
    {
        var (rooms, next) = await call.DispatchAsync(new AllRoomsRequest(call.Input.Cursor, LimitOf(call)))
            .ConfigureAwait(false);
        await call.ReplyAsync(json =>
            {
                json.WriteStartArray("rooms");
                foreach (var room in rooms)
                {
                    json.WriteStartObject();
                    RoomFrames.WriteAddressForAdmin(json, room.Room);
                    RoomFrames.WriteInfo(json, room);
                    json.WriteEndObject();
                }
                json.WriteEndArray();
                if (next.Length > 0)
                    WriteNext(json, next);
            })
            .ConfigureAwait(false);
    }

    public static async Task RoomAsync(ApiCall call)
    {
        var room = await call.ResolveRoomAsync().ConfigureAwait(false);
        if (ConferenceKey.Is(room))
        {
            var (state, status) = await call.DispatchAsync(new ConferenceStateRequest(room)).ConfigureAwait(false);
            await call.ReplyAsync(json => ConferenceFrames.WriteState(json, state, status, call.Caller.User))
                .ConfigureAwait(false);
            return;
        }
        var info = await call.DispatchAsync(new RoomInfoRequest(room)).ConfigureAwait(false);
        await call.ReplyAsync(json => RoomFrames.WriteInfo(json, info ?? new RoomInfo(room))).ConfigureAwait(false);
    }

    public static async Task DirectoryAsync(ApiCall call)
    {
        var page = await call.DispatchAsync(
                new DirectoryRequest(call.Input.Text("text") ?? "", call.Input.Cursor, LimitOf(call))
            )
            .ConfigureAwait(false);
        await call.ReplyAsync(json =>
            {
                RoomFrames.WriteDirectoryEntries(json, page.Rooms);
                if (page.Next.Length > 0)
                    WriteNext(json, page.Next);
            })
            .ConfigureAwait(false);
    }

    public static async Task ReceiptsAsync(ApiCall call)
    {
        var room = await call.ResolveRoomAsync().ConfigureAwait(false);
        if (ConferenceKey.Is(room))
            throw ApiProblem.Invalid("There are no receipts in a conference.");
        var receipts = await call.DispatchAsync(new ReceiptsRequest(room)).ConfigureAwait(false);
        await call.ReplyAsync(json => InboxFrames.WriteReceipts(json, receipts)).ConfigureAwait(false);
    }

    public static async Task MembersAsync(ApiCall call, bool invited)
    {
        var room = await call.ResolveRoomAsync().ConfigureAwait(false);
        var members = await call.DispatchAsync(
                new MembersRequest(room, call.Input.Cursor, LimitOf(call)) { Invited = invited }
            )
            .ConfigureAwait(false);
        await call.ReplyAsync(json =>
            {
                RoomFrames.WriteMembers(json, members);
                if (members.Count == LimitOf(call))
                    WriteNext(json, members[^1].User);
            })
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Pages backwards from the newest event or from <c>before</c>, or forwards from <c>after</c>. A forward cursor
    /// starts with "&gt;".
    /// </summary>
    public static async Task HistoryAsync(ApiCall call)
    {
        var (from, isBackwards) = call.Input.Cursor switch
        {
            ['>', .. var after] => (ApiInput.ParseNumber("cursor", after), false),
            { Length: > 0 } before => (ApiInput.ParseNumber("cursor", before), true),
            _ => (call.Input.Number("after"), call.Input.Number("before")) switch
            {
                (not null, > 0) => throw ApiProblem.Invalid("Give after or before, not both."),
                ({ } after, _) => (after, false),
                (_, > 0 and long before) => (before, true),
                _ => (long.MaxValue, true),
            },
        };
        var room = await call.ResolveRoomAsync().ConfigureAwait(false);
        var request = new HistoryRequest(room, from, isBackwards, LimitOf(call))
        {
            OnlyMessages = call.Input.Flag("onlyMessages"),
        };
        var page = await call.DispatchAsync(request).ConfigureAwait(false);
        await call.ReplyAsync(json =>
            {
                HistoryFrames.Write(json, page);
                if (page.Next > 0)
                    WriteNext(json, $"{(isBackwards ? "" : ">")}{page.Next}");
            })
            .ConfigureAwait(false);
    }

    public static async Task SearchAsync(ApiCall call)
    {
        var room = call.Input.Address is null ? null : await call.ResolveRoomAsync().ConfigureAwait(false);
        var (resolved, _) = await call.ResolveAsync(
                call.CreateEmptyCommand(CommandNames.Search) with
                {
                    Room = null,
                    Fields = new() { Author = call.Input.Text("author") ?? "" },
                }
            )
            .ConfigureAwait(false);
        var query = new MessageQuery(call.Input.Text("text") ?? "")
        {
            Author = resolved.Fields.Author,
            ReplyTo = call.Input.Number("reply") ?? 0,
            Since = call.Input.Time("since") ?? 0,
            Until = call.Input.Time("until") ?? long.MaxValue,
        };
        await ReplyAsync(call, new SearchRequest(room, query, LimitOf(call), BeforeOf(call))).ConfigureAwait(false);
    }

    public static Task MentionsAsync(ApiCall call) =>
        ReplyAsync(call, new MentionsRequest(LimitOf(call), BeforeOf(call)));

    public static async Task PinsAsync(ApiCall call) =>
        await ReplyAsync(
                call,
                new PinnedMessagesRequest(await call.ResolveRoomAsync().ConfigureAwait(false), BeforeOf(call))
            )
            .ConfigureAwait(false);

    public static async Task PresenceAsync(ApiCall call)
    {
        var (resolved, _) = await call.ResolveAsync(
                call.CreateEmptyCommand(CommandNames.Presence) with
                {
                    Users = call.Input.List("users"),
                }
            )
            .ConfigureAwait(false);
        var presences = await call.DispatchAsync(
                new PresenceQuery(resolved.Users) { UnknownCount = resolved.UnknownUsers.Length }
            )
            .ConfigureAwait(false);
        await call.ReplyAsync(json =>
            {
                UserFrames.WritePresences(json, presences);
                UserFrames.WriteUnknown(json, resolved.UnknownUsers);
            })
            .ConfigureAwait(false);
    }

    public static async Task UsersAsync(ApiCall call)
    {
        var (resolved, _) = await call.ResolveAsync(
                call.CreateEmptyCommand(CommandNames.Users) with
                {
                    Users = call.Input.List("users"),
                }
            )
            .ConfigureAwait(false);
        var request = new UsersRequest(resolved.Users, call.Input.Text("text"), LimitOf(call))
        {
            UnknownCount = resolved.UnknownUsers.Length,
        };
        var profiles = await call.DispatchAsync(request).ConfigureAwait(false);
        await call.ReplyAsync(json => UserFrames.WriteProfiles(json, profiles, resolved.WithoutAccount))
            .ConfigureAwait(false);
    }

    private static async Task ReplyAsync(ApiCall call, Request<MessagePage> request)
    {
        var page = await call.DispatchAsync(request).ConfigureAwait(false);
        await call.ReplyAsync(json =>
            {
                if (RoomFrames.WriteFound(json, page, call.Input.Address, call.Caller.User) is > 0 and var before)
                    WriteNext(json, $"{before}");
            })
            .ConfigureAwait(false);
    }

    /// <summary>Returns the page size that the request asks for, or the default.</summary>
    public static long LimitOf(ApiCall call) => call.Input.Number("limit") ?? DefaultLimit;

    /// <summary>Returns the position before which a page of messages starts; 0 for the first page.</summary>
    public static long BeforeOf(ApiCall call) =>
        call.Input.Cursor is { Length: > 0 } cursor
            ? ApiInput.ParseNumber("cursor", cursor)
            : call.Input.Number("before") ?? 0;

    public static void WriteNext(Utf8JsonWriter json, string position) =>
        json.WriteString("next", Base64Url.EncodeToString(Encoding.UTF8.GetBytes(position)));
}

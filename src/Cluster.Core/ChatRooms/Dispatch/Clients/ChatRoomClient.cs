using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>
/// Implements <see cref="IChatRooms"/> by turning each call into a request to this node's <see cref="IChatHost"/>.
/// </summary>
/// <remarks>
/// Requests that are sent with an empty user name are made by the application itself, not for a user.
/// </remarks>
internal sealed class ChatRoomClient(IChatHost host, IRoomFiles? files = null, MessageFilters? filters = null)
    : IChatRooms,
        IDisposable
{
    private readonly RoomCalls _reads = new(host);

    private TrustedCalls Calls { get; } = new(host, filters);

    private FileCalls Files => new(files ?? throw new NotSupportedException("This node does not store files."));

    public Task<RoomReply> CreateAsync(
        string room,
        string user,
        string title = "",
        string topic = "",
        CancellationToken cancel = default
    ) => CommandAsync(room, new CreateCommand(ChatNames.ValidateUser(user)) { Title = title, Topic = topic }, cancel);

    public Task<RoomReply> JoinAsync(string room, string user, CancellationToken cancel = default) =>
        CommandAsync(room, new JoinCommand(ChatNames.ValidateUser(user)), cancel);

    public Task<RoomReply> LeaveAsync(string room, string user, CancellationToken cancel = default) =>
        CommandAsync(room, new LeaveCommand(ChatNames.ValidateUser(user)), cancel);

    public Task<RoomReply> SayAsync(
        string room,
        string user,
        string text,
        Guid? once = null,
        CancellationToken cancel = default
    ) => Calls.CommandAsync(Calls.KeyOf(room), new SayCommand(ChatNames.ValidateUser(user), text), once, cancel);

    public Task<RoomReply> DoAsync(
        string room,
        string user,
        RoomAct act,
        string? whom = null,
        string text = "",
        bool isAdmin = false,
        CancellationToken cancel = default
    )
    {
        var lacksTarget = whom is null;
        if (Enum.IsDefined(act) && ManageCommand.ConcernsTheRoom(act) != lacksTarget)
            throw new ArgumentException(
                $"{act} {(whom is null ? "needs a user as whom" : "applies to the room; pass null as whom")}.",
                nameof(whom)
            );
        var command = new ManageCommand(
            ChatNames.ValidateUser(user),
            act,
            whom is null ? "" : ChatNames.ValidateUser(whom),
            ChatNames.ValidateLine(text)
        );
        return CommandAsync(room, command with { IsAdmin = isAdmin }, cancel);
    }

    public Task<RoomReply> EditAsync(
        string room,
        string user,
        long seq,
        string text,
        CancellationToken cancel = default
    ) => CommandAsync(room, new EditCommand(ChatNames.ValidateUser(user), seq, text), cancel);

    public Task<RoomReply> DeleteAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        CommandAsync(room, new DeleteCommand(ChatNames.ValidateUser(user), seq), cancel);

    public Task<RoomReply> ReactAsync(
        string room,
        string user,
        long seq,
        string emoji,
        bool isOff = false,
        CancellationToken cancel = default
    ) => CommandAsync(room, new ReactCommand(ChatNames.ValidateUser(user), seq, emoji, isOff), cancel);

    public Task<RoomReply> CreateWithHistoryAsync(
        string room,
        string user,
        string title = "",
        string topic = "",
        CancellationToken cancel = default
    ) =>
        CommandAsync(
            room,
            new CreateCommand(ChatNames.ValidateUser(user))
            {
                Title = title,
                Topic = topic,
                SharesHistory = true,
            },
            cancel
        );

    public Task<RoomReply> DeleteRoomAsync(
        string room,
        string user,
        bool isAdmin = false,
        CancellationToken cancel = default
    ) => CommandAsync(room, new DeleteRoomCommand(ChatNames.ValidateUser(user)) { IsAdmin = isAdmin }, cancel);

    public Task<IReadOnlyList<OwnRoom>> InboxOfAsync(string user, CancellationToken cancel = default) =>
        OwnRoomsAsync(user, new() { WithLast = true }, cancel);

    public Task<IReadOnlyList<ReadReceipt>> ReceiptsAsync(string room, CancellationToken cancel = default) =>
        Calls.SendAsync("", new ReceiptsRequest(Calls.KeyOf(room)), cancel);

    public Task SetNotifyAsync(string room, string user, NotifyLevel level, CancellationToken cancel = default) =>
        Calls.SendAsync(
            ChatNames.ValidateUser(user),
            new NotifyRequest(Calls.KeyOf(room), level, null),
            cancel,
            isQuery: false
        );

    public Task MuteAsync(string room, string user, DateTimeOffset? until, CancellationToken cancel = default) =>
        Calls.SendAsync(
            ChatNames.ValidateUser(user),
            new NotifyRequest(Calls.KeyOf(room), null, until?.ToUnixTimeMilliseconds() ?? 0),
            cancel,
            isQuery: false
        );

    public Task<IReadOnlyList<OwnRoom>> RoomsOfAsync(string user, CancellationToken cancel = default) =>
        OwnRoomsAsync(user, new(), cancel);

    private async Task<IReadOnlyList<OwnRoom>> OwnRoomsAsync(
        string user,
        OwnRoomsRequest request,
        CancellationToken cancel
    )
    {
        var rooms = await Calls.SendAsync(ChatNames.ValidateUser(user), request, cancel).ConfigureAwait(false);
        return [.. rooms.Rooms.Where(own => RoomKey.KindOf(own.Room) != RoomKind.Conference)];
    }

    public async Task<IReadOnlyList<FoundMessage>> SearchAsync(
        string user,
        string text,
        int limit = 20,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(text);

        // A page may be short without being the last, and the caller gets no cursor, so read on until the list is full.
        const int PagesMax = 100;
        List<FoundMessage> found = [];
        var request = new SearchRequest(null, new MessageQuery(text), limit);
        for (var pages = 0; pages < PagesMax; pages++)
        {
            var page = await Calls.SendAsync(ChatNames.ValidateUser(user), request, cancel).ConfigureAwait(false);
            found.AddRange(page.Found.Select(hit => new FoundMessage(hit.Room, RoomEntry.From(hit.Item))));
            if (page.Before == 0 || found.Count == limit)
                break;
            request = request with { Before = page.Before, Limit = limit - found.Count };
        }

        return found;
    }

    public async Task<IReadOnlyList<string>> MembersAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(behind);
        var members = await Calls
            .SendAsync("", new MembersRequest(Calls.KeyOf(room), behind, limit), cancel)
            .ConfigureAwait(false);
        return [.. members.Select(member => member.User)];
    }

    public async Task ReadUpToAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        await Calls
            .SendAsync(ChatNames.ValidateUser(user), new ReadUpToRequest(Calls.KeyOf(room), seq), cancel)
            .ConfigureAwait(false);

    public async Task<IReadOnlyList<RoomEntry>> HistoryAsync(
        string room,
        long after = 0,
        int limit = 100,
        CancellationToken cancel = default
    )
    {
        var items = await _reads.ReadAsync(Calls.KeyOf(room), after, limit, cancel).ConfigureAwait(false);
        return [.. items.Select(RoomEntry.From)];
    }

    public IAsyncEnumerable<RoomEntry> ListenAsync(string room, long? after = null, CancellationToken cancel = default)
    {
        room = Calls.KeyOf(room);
        if (after is { } seq)
            ArgumentOutOfRangeException.ThrowIfNegative(seq, nameof(after));
        return SubscribeAsync(room, after, cancel);
    }

    public async Task<bool> IsMemberAsync(string room, string user, CancellationToken cancel = default)
    {
        var membership = await _reads
            .MembershipAsync(Calls.KeyOf(room), ChatNames.ValidateUser(user), withState: false, cancel)
            .ConfigureAwait(false);
        return membership.JoinedSeq > 0;
    }

    public Task<RoomReply> PinMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        CommandAsync(room, new PinCommand(ChatNames.ValidateUser(user), seq), cancel);

    public Task<RoomReply> UnpinMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        CommandAsync(room, new PinCommand(ChatNames.ValidateUser(user), seq, IsOff: true), cancel);

    public async Task<IReadOnlyList<RoomEntry>> PinnedMessagesAsync(string room, CancellationToken cancel = default)
    {
        var page = await Calls
            .SendAsync("", new PinnedMessagesRequest(Calls.KeyOf(room)), cancel)
            .ConfigureAwait(false);
        return [.. page.Found.Select(found => RoomEntry.From(found.Item))];
    }

    public Task<RoomReply> SendAsync(
        string room,
        string user,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) => Calls.CommandAsync(Calls.KeyOf(room), message.ToCommand(ChatNames.ValidateUser(user)), once, cancel);

    public Task<RoomReply> PostSystemMessageAsync(
        string room,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) =>
        message.Files.Count > 0
            ? throw new ArgumentException("A system message has no files.", nameof(message))
            : Calls.CommandAsync(Calls.KeyOf(room), message.ToCommand(""), once, cancel);

    public Task<RoomReply> EditWithDataAsync(
        string room,
        string user,
        long seq,
        string text,
        JsonElement data,
        CancellationToken cancel = default
    ) =>
        CommandAsync(
            room,
            new EditCommand(ChatNames.ValidateUser(user), seq, text) { Data = CustomData.TextOf(data) },
            cancel
        );

    public Task<RoomReply> SetDataAsync(
        string room,
        string user,
        string type,
        JsonElement? data,
        bool isAdmin = false,
        CancellationToken cancel = default
    ) =>
        CommandAsync(
            room,
            new SetDataCommand(ChatNames.ValidateUser(user), type, CustomData.TextOf(data)) { IsAdmin = isAdmin },
            cancel
        );

    public Task<RoomInfo?> InfoAsync(string room, CancellationToken cancel = default) =>
        Calls.SendAsync("", new RoomInfoRequest(Calls.KeyOf(room)), cancel);

    public Task<IReadOnlyList<RoomInfo>> ListAsync(
        string after = "",
        int limit = 100,
        CancellationToken cancel = default
    ) => RoomsAsync(Calls.SendAsync("", new AllRoomsRequest(after, limit), cancel));

    public async Task<IReadOnlyList<RoomEntry>> HistoryBeforeAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        CancellationToken cancel = default
    )
    {
        var page = await Calls
            .SendAsync("", new HistoryRequest(Calls.KeyOf(room), before, IsBackwards: true, limit), cancel)
            .ConfigureAwait(false);
        return [.. page.Items.Select(RoomEntry.From)];
    }

    public async Task<IReadOnlyList<RoomEntry>> SearchRoomAsync(
        string room,
        string text,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    )
    {
        var found = new List<RoomEntry>();
        do
        {
            var request = new SearchRequest(Calls.KeyOf(room), new MessageQuery(text), limit - found.Count, before);
            var page = await Calls.SendAsync("", request, cancel).ConfigureAwait(false);
            found.AddRange(page.Found.Select(message => RoomEntry.From(message.Item)));
            before = page.Before;
        } while (before > 0 && found.Count < limit);
        return found;
    }

    public async Task<IReadOnlyList<MemberRole>> RolesAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    )
    {
        var members = await Calls
            .SendAsync("", new MembersRequest(Calls.KeyOf(room), behind, limit), cancel)
            .ConfigureAwait(false);
        return [.. members.Select(member => new MemberRole(member.User, member.Role))];
    }

    public Task TypingAsync(string room, string user, CancellationToken cancel = default) =>
        Calls.SendAsync(ChatNames.ValidateUser(user), new TypingRequest(Calls.KeyOf(room)), cancel);

    public Task<MessageFile> UploadAsync(
        string room,
        string user,
        string name,
        ReadOnlyMemory<byte> content,
        CancellationToken cancel = default
    )
    {
        var bytes = MemoryMarshal.TryGetArray(content, out var array) ? array : content.ToArray();
        var stream = new MemoryStream(bytes.Array ?? [], bytes.Offset, bytes.Count);
        return UploadFromAsync(room, user, name, stream, content.Length, cancel).WaitAsync(cancel);
    }

    public async Task<MessageFile> UploadFromAsync(
        string room,
        string user,
        string name,
        Stream content,
        long length,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(content);
        var request = new UploadRequest(Calls.KeyOf(room), name, length, Files.BytesMax);
        name = await Calls.SendAsync(ChatNames.ValidateUser(user), request, cancel).ConfigureAwait(false);
        var uploading = Files.UploadAsync(new FileUpload(request.Room!, user, name, length), content, cancel);

        // The wait is not cancellable: this method must not return while the caller's stream is still being read.
        return await RoomCalls.AwaitReplyAsync(uploading, isQuery: true, CancellationToken.None).ConfigureAwait(false);
    }

    public Task<Stream?> OpenFileAsync(
        string room,
        string fileId,
        long offset = 0,
        CancellationToken cancel = default
    ) =>
        RoomCalls.AwaitReplyAsync(
            Files.OpenAsync(Calls.KeyOf(room), fileId, offset, cancel),
            isQuery: true,
            CancellationToken.None
        );

    public Task<byte[]?> DownloadAsync(string room, string fileId, CancellationToken cancel = default) =>
        RoomCalls.AwaitReplyAsync(Files.DownloadAsync(Calls.KeyOf(room), fileId, cancel), isQuery: true, cancel);

    public async Task<SearchResult> FindMessagesAsync(
        string user,
        SearchQuery query,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(query);
        var request = new SearchRequest(
            query.Room is null ? null : Calls.KeyOf(query.Room),
            query.ToQuery(),
            query.Limit,
            query.Before
        );
        var page = await Calls.ReadAsUserAsync(ChatNames.ValidateUser(user), request, cancel).ConfigureAwait(false)
            ?? new MessagePage([]);
        return new SearchResult(
            [.. page.Found.Select(hit => new FoundMessage(hit.Room, RoomEntry.From(hit.Item)))],
            page.Before,
            page.IsPartial
        );
    }

    public async Task<SearchResult> MentionsOfAsync(
        string user,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    )
    {
        var page = await Calls
            .SendAsync(ChatNames.ValidateUser(user), new MentionsRequest(limit, before), cancel)
            .ConfigureAwait(false);
        return new SearchResult(
            [.. page.Found.Select(hit => new FoundMessage(hit.Room, RoomEntry.From(hit.Item)))],
            page.Before,
            page.IsPartial
        );
    }

    public Task<DirectoryPage> DirectoryAsync(
        string text = "",
        string after = "",
        int limit = 50,
        CancellationToken cancel = default
    ) => Calls.SendAsync("", new DirectoryRequest(text, after, limit), cancel);

    public async Task<IReadOnlyList<string>> InvitedAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    )
    {
        var invited = await Calls
            .SendAsync("", new MembersRequest(Calls.KeyOf(room), behind, limit) { Invited = true }, cancel)
            .ConfigureAwait(false);
        return [.. invited.Select(member => member.User)];
    }

    public Task<RoomReply> BlockAsync(
        string user,
        string other,
        bool isOff = false,
        CancellationToken cancel = default
    ) =>
        Calls.CommandAsync(
            RoomName.Direct(user, other),
            new BlockCommand(ChatNames.ValidateUser(user), isOff),
            once: null,
            cancel
        );

    public Task<IReadOnlyList<string>> BlockedAsync(string user, CancellationToken cancel = default) =>
        Calls.SendAsync(ChatNames.ValidateUser(user), new BlockedUsersRequest(), cancel);

    public Task<StreamResult> StreamAsync(
        string room,
        string user,
        IAsyncEnumerable<string> pieces,
        StreamOptions? options = null,
        CancellationToken cancel = default
    ) =>
        new MessageWriter(Calls, filters, Calls.KeyOf(room), ChatNames.ValidateUser(user), options ?? new()).WriteAsync(
            pieces,
            cancel
        );

    public Task<RoomReply> StopMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        CommandAsync(room, new EndStreamCommand(ChatNames.ValidateUser(user), seq, StreamState.Stopped), cancel);

    public IAsyncEnumerable<RoomEntry> WatchMessageAsync(string room, long seq, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(seq);
        return _reads.WatchAsync(Calls.KeyOf(room), seq, cancel);
    }

    public async Task<IReadOnlyList<RoomEntry>> MessagesAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        string? reader = null,
        CancellationToken cancel = default
    )
    {
        var request = new HistoryRequest(Calls.KeyOf(room), before, IsBackwards: true, limit) { OnlyMessages = true };
        var page = reader is null
            ? await Calls.SendAsync("", request, cancel).ConfigureAwait(false)
            : await Calls.ReadAsUserAsync(ChatNames.ValidateUser(reader), request, cancel).ConfigureAwait(false);
        return [.. (page?.Items ?? []).Select(RoomEntry.From)];
    }

    public Task<RoomReply> EditSystemMessageAsync(
        string room,
        long seq,
        string text,
        JsonElement? data = null,
        CancellationToken cancel = default
    ) => CommandAsync(room, new EditCommand("", seq, text) { Data = CustomData.TextOf(data) }, cancel);

    public void Dispose() => _reads.Dispose();

    private static async Task<IReadOnlyList<RoomInfo>> RoomsAsync(Task<DirectoryPage> page) =>
        (await page.ConfigureAwait(false)).Rooms;

    private Task<RoomReply> CommandAsync(string room, RoomCommand command, CancellationToken cancel) =>
        Calls.CommandAsync(Calls.KeyOf(room), command, once: null, cancel);

    private async IAsyncEnumerable<RoomEntry> SubscribeAsync(
        string room,
        long? after,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        await foreach (var item in _reads.SubscribeAsync(room, after, cancel).ConfigureAwait(false))
            yield return RoomEntry.From(item);
    }
}

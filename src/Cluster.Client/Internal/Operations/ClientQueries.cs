namespace ActorCluster.Client;

/// <summary>
/// Validates and sends the queries for history, search results, rooms and users. They are unordered, and are simply
/// repeated after a fail-over. <see cref="ClusterClient"/> documents each method.
/// </summary>
internal sealed class ClientQueries(CommandSender sender)
{
    public Task<HistoryPage> HistoryAsync(string room, long after, int limit, CancellationToken cancel) =>
        sender.SendForResultAsync<HistoryPage>(
            CommandKind.History,
            Require.Room(room),
            new() { After = Require.SeqAtLeast(0, after), Limit = Require.PageSize(limit) },
            cancel
        );

    public Task<HistoryPage> HistoryBeforeAsync(
        string room,
        long before,
        int limit,
        bool onlyMessages,
        CancellationToken cancel
    ) =>
        sender.SendForResultAsync<HistoryPage>(
            CommandKind.History,
            Require.Room(room),
            new()
            {
                Before = Require.SeqAtLeast(0, before),
                Limit = Require.PageSize(limit),
                OnlyMessages = onlyMessages,
            },
            cancel
        );

    public Task<SearchPage> SearchAsync(string text, string? room, long before, int limit, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        return sender.SendForResultAsync<SearchPage>(
            CommandKind.Search,
            room is null ? "" : Require.Room(room),
            new()
            {
                Text = text,
                Before = before > 0 ? before : null,
                Limit = limit,
            },
            cancel
        );
    }

    public Task<SearchPage> FindMessagesAsync(MessageSearch search, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(search);
        var fields = new CommandFields
        {
            Text = search.Text,
            Author = search.Author,
            Reply = search.ReplyTo > 0 ? search.ReplyTo : null,
            Since = search.Since,
            Until = search.Until,
            Before = search.Before > 0 ? search.Before : null,
            Limit = search.Limit,
        };
        return sender.SendForResultAsync<SearchPage>(
            CommandKind.Search,
            search.Room is null ? "" : Require.Room(search.Room),
            fields,
            cancel
        );
    }

    public Task<SearchPage> MentionsAsync(long before, int limit, CancellationToken cancel) =>
        sender.SendForResultAsync<SearchPage>(
            CommandKind.Mentions,
            "",
            new() { Before = before > 0 ? before : null, Limit = limit },
            cancel
        );

    public Task<DirectoryPage> DirectoryAsync(string text, string? behind, int limit, CancellationToken cancel) =>
        sender.SendForResultAsync<DirectoryPage>(
            CommandKind.Directory,
            "",
            new()
            {
                Text = text,
                Behind = behind,
                Limit = limit,
            },
            cancel
        );

    public Task<IReadOnlyList<string>> BlockedAsync(CancellationToken cancel) =>
        sender.SendForResultAsync<IReadOnlyList<string>>(CommandKind.Blocked, "", default, cancel);

    public Task<IReadOnlyList<RoomMember>> InvitedAsync(
        string room,
        string? behind,
        int limit,
        CancellationToken cancel
    ) =>
        sender.SendForResultAsync<IReadOnlyList<RoomMember>>(
            CommandKind.Members,
            Require.Room(room),
            new()
            {
                Behind = behind,
                Limit = Require.PageSize(limit),
                Invited = true,
            },
            cancel
        );

    public Task<SearchPage> PinnedMessagesAsync(string room, long before, CancellationToken cancel) =>
        sender.SendForResultAsync<SearchPage>(
            CommandKind.Pinned,
            Require.Room(room),
            new() { Before = before > 0 ? before : null },
            cancel
        );

    public Task<IReadOnlyList<RoomMember>> MembersAsync(
        string room,
        string? behind,
        int limit,
        CancellationToken cancel
    ) =>
        sender.SendForResultAsync<IReadOnlyList<RoomMember>>(
            CommandKind.Members,
            Require.Room(room),
            new() { Behind = behind, Limit = Require.PageSize(limit) },
            cancel
        );

    public async Task<IReadOnlyList<OwnRoom>> RoomsAsync(CancellationToken cancel) =>
        (await RoomsPageAsync([], 0, cancel).ConfigureAwait(false)).Rooms;

    public async Task<OwnRoomsPage> RoomsPageAsync(
        IEnumerable<OwnRoom> known,
        long after,
        CancellationToken cancel,
        bool withLast = false
    )
    {
        ArgumentNullException.ThrowIfNull(known);
        var compared = known.Take(RoomListReply.KnownMax).ToList();
        var fields = new CommandFields
        {
            After = after > 0 ? after : null,
            WithLast = withLast,
            Known = compared.Count > 0 ? compared.ConvertAll(RoomListReply.FingerprintOf) : null,
        };
        var reply = await sender
            .SendForResultAsync<RoomListReply>(CommandKind.Rooms, "", fields, cancel)
            .ConfigureAwait(false);
        return reply.ToPage(compared);
    }

    public Task<IReadOnlyList<UserDescription>> UsersAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel
    ) =>
        sender.SendForResultAsync<IReadOnlyList<UserDescription>>(
            CommandKind.Users,
            "",
            new() { Users = Require.UserList(users) },
            cancel
        );

    public Task<IReadOnlyList<UserDescription>> SearchUsersAsync(string text, int limit, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        return sender.SendForResultAsync<IReadOnlyList<UserDescription>>(
            CommandKind.Users,
            "",
            new() { Text = text, Limit = limit },
            cancel
        );
    }

    public Task<RoomDetails> InfoAsync(string room, CancellationToken cancel) =>
        sender.SendForResultAsync<RoomDetails>(CommandKind.Info, Require.Room(room), default, cancel);
}

namespace ActorCluster.Client;

// Questions, and what is not worth stable storage: none has an order, and after a fail-over they are simply asked again.
public sealed partial class ClusterClient
{
    /// <summary>Reads a room's history without moving any cursor.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="after">Items with a larger sequence are read; 0 for the oldest.</param>
    /// <param name="limit">1 to 500.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<HistoryPage> HistoryAsync(string room, long after, int limit, CancellationToken cancel = default) =>
        FindAsync<HistoryPage>(
            CommandKind.History,
            Named(room),
            new() { After = From(0, after), Limit = Limited(limit) },
            cancel
        );

    /// <summary>Reads the newest items before a given one, in order and without moving any cursor.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="before">Items with a smaller sequence are read.</param>
    /// <param name="limit">1 to 500.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<HistoryPage> HistoryBeforeAsync(
        string room,
        long before,
        int limit,
        CancellationToken cancel = default
    ) =>
        FindAsync<HistoryPage>(
            CommandKind.History,
            Named(room),
            new() { Before = From(0, before), Limit = Limited(limit) },
            cancel
        );

    /// <summary>Reads up to 100 of the newest messages before an item, without the other items. Servers before 0.3.0 return all items.</summary>
    /// <inheritdoc cref="HistoryBeforeAsync" path="/*[not(self::summary)]" />
    public Task<HistoryPage> MessagesBeforeAsync(
        string room,
        long before,
        int limit,
        CancellationToken cancel = default
    ) =>
        FindAsync<HistoryPage>(
            CommandKind.History,
            Named(room),
            new()
            {
                Before = From(0, before),
                Limit = Limited(limit),
                OnlyMessages = true,
            },
            cancel
        );

    /// <summary>Searches messages by text and returns the newest first.</summary>
    /// <param name="text">1 to 100 characters, as in <see cref="MessageSearch.Text"/>.</param>
    /// <param name="room">A room of which the user is a member; null searches all their rooms.</param>
    /// <param name="before">Goes on where <see cref="SearchPage.Before"/> says; 0 begins with the newest.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<SearchPage> SearchAsync(
        string text,
        string? room = null,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        return FindAsync<SearchPage>(
            CommandKind.Search,
            room is null ? "" : Named(room),
            new()
            {
                Text = text,
                Before = before > 0 ? before : null,
                Limit = limit,
            },
            cancel
        );
    }

    /// <summary>Searches messages with filters, or reads a thread. The newest come first.</summary>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<SearchPage> FindMessagesAsync(MessageSearch search, CancellationToken cancel = default)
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
        return FindAsync<SearchPage>(CommandKind.Search, search.Room is null ? "" : Named(search.Room), fields, cancel);
    }

    /// <summary>Lists the read and unread messages that mention the user, the newest first.</summary>
    /// <param name="before">The <see cref="SearchPage.Before"/> of the previous page; 0 starts with the newest message.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<SearchPage> MentionsAsync(long before = 0, int limit = 20, CancellationToken cancel = default) =>
        FindAsync<SearchPage>(
            CommandKind.Mentions,
            "",
            new() { Before = before > 0 ? before : null, Limit = limit },
            cancel
        );

    /// <summary>Lists the public rooms that the user may join.</summary>
    /// <param name="text">Looked for in name, title and topic; empty for all.</param>
    /// <param name="behind">The <see cref="DirectoryPage.Behind"/> of the previous page; null for the first.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException"><see cref="ErrorCodes.NotAllowed"/> if the server does not list its rooms.</exception>
    public Task<DirectoryPage> DirectoryAsync(
        string text = "",
        string? behind = null,
        int limit = 50,
        CancellationToken cancel = default
    ) =>
        FindAsync<DirectoryPage>(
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

    /// <summary>Returns the users whom this user has blocked.</summary>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<IReadOnlyList<string>> BlockedAsync(CancellationToken cancel = default) =>
        FindAsync<IReadOnlyList<string>>(CommandKind.Blocked, "", default, cancel);

    /// <summary>Returns the users who are invited to a room, sorted by name.</summary>
    /// <inheritdoc cref="MembersAsync" path="/*[not(self::summary)]" />
    public Task<IReadOnlyList<RoomMember>> InvitedAsync(
        string room,
        string? behind = null,
        int limit = ListMax,
        CancellationToken cancel = default
    ) =>
        FindAsync<IReadOnlyList<RoomMember>>(
            CommandKind.Members,
            Named(room),
            new()
            {
                Behind = behind,
                Limit = Limited(limit),
                Invited = true,
            },
            cancel
        );

    /// <summary>Reads the pinned messages of a room, the newest message first.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="before">Goes on where <see cref="SearchPage.Before"/> says; 0 for the first page.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<SearchPage> PinnedMessagesAsync(string room, long before = 0, CancellationToken cancel = default) =>
        FindAsync<SearchPage>(CommandKind.Pinned, Named(room), new() { Before = before > 0 ? before : null }, cancel);

    /// <summary>Returns the members of a room, sorted by name.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="behind">The last name of the page before; null for the first page.</param>
    /// <param name="limit">1 to 500.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<IReadOnlyList<RoomMember>> MembersAsync(
        string room,
        string? behind = null,
        int limit = ListMax,
        CancellationToken cancel = default
    ) =>
        FindAsync<IReadOnlyList<RoomMember>>(
            CommandKind.Members,
            Named(room),
            new() { Behind = behind, Limit = Limited(limit) },
            cancel
        );

    /// <summary>
    /// Returns the rooms that the user has joined or is invited to. <see cref="RoomsChanged"/> signals when to ask again.
    /// </summary>
    /// <param name="cancel">Stops only the wait.</param>
    public async Task<IReadOnlyList<OwnRoom>> RoomsAsync(CancellationToken cancel = default) =>
        (await RoomsPageAsync(0, cancel).ConfigureAwait(false)).Rooms;

    /// <summary>Works like <see cref="RoomsAsync"/>, which returns the first 1,000, and says whether there are more.</summary>
    /// <param name="after">The <see cref="OwnRoomsPage.After"/> of the previous page; 0 for the first.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<OwnRoomsPage> RoomsPageAsync(long after = 0, CancellationToken cancel = default) =>
        FindAsync<OwnRoomsPage>(CommandKind.Rooms, "", new() { After = after > 0 ? after : null }, cancel);

    /// <summary>Asks who is connected to any node.</summary>
    /// <param name="users">1 to 500 names.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>Those of them who are.</returns>
    public Task<IReadOnlySet<string>> PresenceAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    )
    {
        return OnlineAsync(PresenceReportAsync(users, cancel));

        static async Task<IReadOnlySet<string>> OnlineAsync(Task<PresenceReport> report) =>
            (await report.ConfigureAwait(false)).Online;
    }

    /// <summary>Works like <see cref="PresenceAsync"/>, and also returns the names that no user has.</summary>
    /// <param name="users">1 to 500 names.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<PresenceReport> PresenceReportAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    ) => FindAsync<PresenceReport>(CommandKind.Presence, "", new() { Users = Limited(users) }, cancel);

    /// <summary>Returns the display names and avatars of users. Users of whom the server knows nothing are left out.</summary>
    /// <param name="users">1 to 500 user ids.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<IReadOnlyList<UserDescription>> UsersAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    ) => FindAsync<IReadOnlyList<UserDescription>>(CommandKind.Users, "", new() { Users = Limited(users) }, cancel);

    /// <summary>Searches the application's user directory.</summary>
    /// <param name="text">The search text; the directory decides what matches.</param>
    /// <param name="limit">1 to 50.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.BadCommand"/>.</exception>
    public Task<IReadOnlyList<UserDescription>> SearchUsersAsync(
        string text,
        int limit = 20,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        return FindAsync<IReadOnlyList<UserDescription>>(
            CommandKind.Users,
            "",
            new() { Text = text, Limit = limit },
            cancel
        );
    }

    /// <summary>Returns a chat room's title, topic, type, data and size.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<RoomDetails> InfoAsync(string room, CancellationToken cancel = default) =>
        FindAsync<RoomDetails>(CommandKind.Info, Named(room), default, cancel);

    /// <summary>Records that the user has read a room up to a message. The position never moves back.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task MarkReadAsync(string room, long seq, CancellationToken cancel = default) =>
        RunAsync(CommandKind.Read, Named(room), new() { Seq = From(0, seq) }, cancel);

    /// <summary>Notifies a room's subscribers that the user is typing. Repeat the call every 5 s.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task TypingAsync(string room, CancellationToken cancel = default) =>
        RunAsync(CommandKind.Typing, Named(room), default, cancel);

    /// <summary>Limits <see cref="Typing"/> to one room, which spares the server work. Repeat it after a reconnect.</summary>
    /// <param name="room">The room on screen; null for none.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException"><see cref="ErrorCodes.BadCommand"/> from a server before 0.3.0.</exception>
    public Task FocusAsync(string? room, CancellationToken cancel = default) =>
        RunAsync(CommandKind.Focus, room is null ? "" : Named(room), default, cancel);

    /// <summary>Sets the user's status on all their devices.</summary>
    /// <param name="show">
    /// The user's availability: <c>available</c>, <c>away</c>, <c>busy</c>, <c>doNotDisturb</c> or <c>invisible</c>.
    /// </param>
    /// <param name="text">A status text of at most 100 characters.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.BadCommand"/>.</exception>
    public Task SetStatusAsync(string show, string text = "", CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(show);
        return RunAsync(CommandKind.Status, "", new() { Show = show, Text = text }, cancel);
    }

    /// <summary>
    /// Replaces the set of watched users, whose presence <see cref="PeopleChanged"/> reports. Call it again after each
    /// <see cref="ConnectionChange.Connected"/>.
    /// </summary>
    /// <param name="users">At most 1,000 names; none ends it.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.BadCommand"/>.</exception>
    public Task WatchAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default) =>
        WatchUsersAsync(users, cancel);

    /// <summary>Works like <see cref="WatchAsync"/>, and returns the names that the application's user directory does not know.</summary>
    /// <inheritdoc cref="WatchAsync" path="/*[not(self::summary)]" />
    public Task<IReadOnlyList<string>> WatchUsersAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(users);
        return FindAsync<IReadOnlyList<string>>(CommandKind.Watch, "", new() { Users = users }, cancel);
    }

    /// <summary>Completes when the node connected to has answered.</summary>
    /// <param name="cancel">Stops only the wait.</param>
    public Task PingAsync(CancellationToken cancel = default) => RunAsync(CommandKind.Ping, "", default, cancel);

    private static IReadOnlyCollection<string> Limited(IReadOnlyCollection<string> users)
    {
        ArgumentNullException.ThrowIfNull(users);
        return users.Count is >= 1 and <= ListMax
            ? users
            : throw new ArgumentException($"{users.Count} users; ask for 1 to {ListMax} at a time.", nameof(users));
    }

    private static int Limited(int limit) =>
        limit is >= 1 and <= ListMax
            ? limit
            : throw new ArgumentOutOfRangeException(
                nameof(limit),
                limit,
                $"The limit is 1 to {ListMax}; ask several times."
            );
}

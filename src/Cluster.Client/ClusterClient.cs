using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// A client for the cluster's chat, conferences and entities. It fails over between nodes automatically. Across
/// fail-overs no acknowledged command is lost, no command takes effect twice, and each room's items arrive in order and
/// once each. An item is one entry in a room's stream, such as a message, an edit or a join.
/// </summary>
/// <remarks>
/// <para>
/// The client is thread-safe. It raises its events one at a time on its receive loop. Subscribe before
/// <see cref="ConnectAsync"/>, and return from handlers quickly. A handler must not block on a command of the same
/// client, but it may await one in an <c>async void</c> method. A handler that throws ends the client with
/// <see cref="ErrorCodes.HandlerFailed"/>, because a partly handled item can be neither redelivered nor skipped.
/// </para>
/// <para>
/// A command completes when the server has stored it durably, however many fail-overs that takes. Cancelling stops only
/// the wait; the command may still take effect. Commands to one room take effect in the order of the calls.
/// </para>
/// <para>
/// A public room is addressed by its plain name, of 1 to 64 characters. <see cref="RoomAddress"/> builds and parses the
/// addresses of the other kinds of rooms.
/// </para>
/// <para>
/// The names of rooms, conferences and users are measured in user-perceived characters (grapheme clusters). All other
/// limits in characters, such as that of a message's text, count UTF-16 code units.
/// </para>
/// </remarks>
public sealed class ClusterClient : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, ClientConference> _conferences = new(StringComparer.Ordinal);
    private readonly ClientDriver _driver;
    private readonly EventDispatcher _events;
    private readonly CommandSender _sender;
    private readonly RoomCommands _commands;
    private readonly ClientQueries _queries;
    private readonly UserActivity _activity;
    private readonly FileTransfers _files;
    private readonly string _configuredUser;

    /// <summary>Creates a client without connecting it.</summary>
    /// <param name="options">The options. They are validated here, and all errors are reported at once.</param>
    /// <exception cref="ArgumentException">Options are invalid. The message names each of them.</exception>
    public ClusterClient(ClusterClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _events = new EventDispatcher(Conference, OnConnected);
        _driver = new ClientDriver(options, _events, RenewTokenAsync);
        _sender = new CommandSender(_driver, options);
        _commands = new RoomCommands(_sender);
        _queries = new ClientQueries(_sender);
        _activity = new UserActivity(_sender);
        _files = new FileTransfers(_sender, _driver, options);
        _configuredUser = options.User ?? "";
        Inbox = new ClientInbox(_sender, _events, _driver, options.Time);
        Reports = new ClientReports(_sender);
    }

    /// <summary>Last messages, receipts, choices of notices, the deletion of rooms, and the outbox.</summary>
    public ClientInbox Inbox { get; }

    /// <summary>Reports of messages and users, a moderator's queue, and decisions.</summary>
    public ClientReports Reports { get; }

    /// <summary>
    /// Raised with the items of the rooms that the user has joined: in order, once each and without gaps, except for
    /// items that the server no longer keeps.
    /// </summary>
    public event Action<RoomItems>? ItemsReceived
    {
        add => _events.ItemsReceived += value;
        remove => _events.ItemsReceived -= value;
    }

    /// <summary>
    /// Raised when items of a room were skipped: they have expired, or the client was disconnected and
    /// <see cref="ClusterClientOptions.NewestMax"/> is set.
    /// </summary>
    public event Action<RoomSkipped>? ItemsSkipped
    {
        add => _events.ItemsSkipped += value;
        remove => _events.ItemsSkipped -= value;
    }

    /// <summary>
    /// Raised when the server's database has lost its newest items, after a restore or a database fail-over. Discard
    /// the items after <see cref="RoomRewound.After"/>. <see cref="ItemsReceived"/> continues from there with the
    /// room's current items.
    /// </summary>
    public event Action<RoomRewound>? Rewound
    {
        add => _events.Rewound += value;
        remove => _events.Rewound -= value;
    }

    /// <summary>
    /// Raised with the users whose profiles have changed since <see cref="UsersAsync"/> returned them. Request those
    /// profiles again, and also do so after a reconnect.
    /// </summary>
    public event Action<IReadOnlyList<string>>? ProfilesChanged
    {
        add => _events.ProfilesChanged += value;
        remove => _events.ProfilesChanged -= value;
    }

    /// <summary>
    /// Raised with the text so far of a streamed message, which its author writes piece by piece. It is also raised
    /// after a join or a reconnect. An <see cref="RoomItemKind.Edited"/> item ends the message.
    /// </summary>
    public event Action<MessageGrowth>? MessageGrew
    {
        add => _events.MessageGrew += value;
        remove => _events.MessageGrew -= value;
    }

    /// <summary>Raised when a user is typing in a room that this user has joined.</summary>
    public event Action<RoomTyping>? Typing
    {
        add => _events.Typing += value;
        remove => _events.Typing -= value;
    }

    /// <summary>
    /// Raised when the result of <see cref="RoomsAsync"/> has changed. Also call that method after each reconnect,
    /// because changes during the disconnection are not reported.
    /// </summary>
    public event Action? RoomsChanged
    {
        add => _events.RoomsChanged += value;
        remove => _events.RoomsChanged -= value;
    }

    /// <summary>
    /// With <see cref="ClusterClientOptions.Reads"/>: raised when the user has read a room on another device.
    /// </summary>
    public event Action<ReadPosition>? ReadElsewhere
    {
        add => _events.ReadElsewhere += value;
        remove => _events.ReadElsewhere -= value;
    }

    /// <summary>
    /// Raised with the presence of the users passed to <see cref="WatchAsync"/>: first all of them, then those who have
    /// changed.
    /// </summary>
    public event Action<IReadOnlyList<PersonStatus>>? PeopleChanged
    {
        add => _events.PeopleChanged += value;
        remove => _events.PeopleChanged -= value;
    }

    /// <summary>
    /// Raised when a room's stream ends without a call to <see cref="LeaveAsync"/>: the user left on another device, is
    /// not a member, or may no longer read the room (<see cref="ErrorCodes.NotAllowed"/>). The client does not rejoin
    /// automatically.
    /// </summary>
    public event Action<RoomEnded>? RoomEnded
    {
        add => _events.RoomEnded += value;
        remove => _events.RoomEnded -= value;
    }

    /// <summary>Raised when the connection is established or lost, or the server asks the client to move.</summary>
    public event Action<ConnectionChange>? ConnectionChanged
    {
        add => _events.ConnectionChanged += value;
        remove => _events.ConnectionChanged -= value;
    }

    /// <summary>The name of the connected node; empty while there is no connection.</summary>
    public string Node => _driver.ReadSession(static s => s.Node);

    /// <summary>The nodes in the server's most recent list, in fail-over order.</summary>
    public IReadOnlyList<ClusterServer> Servers => _driver.ReadSession(static s => s.Servers);

    /// <summary>
    /// The user's id as the server reports it. Before the first connection it is
    /// <see cref="ClusterClientOptions.User"/>, or empty.
    /// </summary>
    public string User =>
        _driver.ReadSession(static s => s.User) is { Length: > 0 } reported ? reported : _configuredUser;

    /// <summary>
    /// The id that the server assigned to this client, 32 hex digits; empty before the first connection.
    /// </summary>
    public string ClientId => _driver.ReadSession(static s => s.ClientId);

    /// <summary>The number of times that the client has reconnected.</summary>
    public int FailOvers => _driver.ReadSession(static s => s.FailOvers);

    /// <summary>
    /// Connects to a node. The client then reconnects automatically until it is disposed. Further calls wait for the
    /// same first connection.
    /// </summary>
    /// <param name="cancel">Stops only the wait; the client keeps trying until it is disposed.</param>
    /// <exception cref="ClusterClientException">
    /// The server rejected the user or this protocol version, or no host accepted the client
    /// (<see cref="ErrorCodes.Unreachable"/>). The client has ended; create a new one.
    /// </exception>
    public Task ConnectAsync(CancellationToken cancel = default) => _driver.ConnectAsync(cancel);

    /// <summary>Returns the object for a conference. The same name always returns the same object.</summary>
    /// <param name="name">
    /// 1 to 64 characters, no control characters. The server normalizes the name, but this method returns a separate
    /// object for each spelling.
    /// </param>
    public ClientConference Conference(string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return _conferences.GetOrAdd(
            name,
            static (key, client) => new ClientConference(client, client._sender, key),
            this
        );
    }

    /// <summary>Returns an object for one of the application's entities. This sends nothing.</summary>
    /// <param name="kind">The kind of entity, as the server registered it with <c>WithEntities</c>.</param>
    /// <param name="id">1 to 128 characters, no control characters; compared exactly.</param>
    public ClientEntity Entity(string kind, string id)
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ArgumentException.ThrowIfNullOrEmpty(id);
        return new ClientEntity(_sender, _driver, kind, id);
    }

    /// <summary>
    /// Ends the client within about a second. Commands without a reply fail with <see cref="ErrorCodes.Disposed"/>, and
    /// their outcome is unknown. The user stays a member of the rooms. A second call waits for the first.
    /// </summary>
    public ValueTask DisposeAsync() => _driver.DisposeAsync();

    /// <summary>Sends a ping, and completes when the connected node has replied.</summary>
    /// <param name="cancel">Stops only the wait.</param>
    public Task PingAsync(CancellationToken cancel = default) =>
        _sender.SendAsync(CommandKind.Ping, "", default, cancel);

    // Commands that change a room

    /// <summary>Creates a room with the user as its owner, and subscribes to it.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the creation.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.RoomExists"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown.</exception>
    public Task<long> CreateAsync(string room, CancellationToken cancel = default) =>
        CreateAsync(room, null, null, cancel);

    /// <inheritdoc cref="CreateAsync(string, CancellationToken)" path="/*[not(self::param)]" />
    /// <param name="room">The room's name.</param>
    /// <param name="title">The display title, at most 100 characters; null for none.</param>
    /// <param name="topic">The topic, at most 1,000 characters; null for none.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <param name="type">The application's name for the data, at most 64 characters; null for none.</param>
    /// <param name="data">Any JSON value except JSON null, of at most 8,192 bytes and 16 levels; null for none.</param>
    public Task<long> CreateAsync(
        string room,
        string? title,
        string? topic,
        CancellationToken cancel = default,
        string? type = null,
        JsonElement? data = null
    ) => _commands.CreateAsync(room, type, data, title, topic, cancel);

    /// <summary>
    /// Replaces a room's type and data. This is allowed for moderators and owners, and for both users of a direct
    /// conversation.
    /// </summary>
    /// <param name="room">A chat room.</param>
    /// <param name="type">At most 64 characters; null clears it.</param>
    /// <param name="data">
    /// Any JSON value except JSON null, of at most 8,192 bytes and 16 levels; null clears it.
    /// </param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change.</returns>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.DataTooLarge"/>.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> SetDataAsync(string room, string? type, JsonElement? data, CancellationToken cancel = default) =>
        _commands.SetDataAsync(room, type, data, cancel);

    /// <summary>
    /// Makes the user a member of a room and subscribes to it. The stream starts at the item with which the user became
    /// a member. A public room that does not exist is created. Joining again is harmless, but a restarted program then
    /// receives all items since that original join; <see cref="JoinNewestAsync"/> avoids this.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The user's join. Items after it may be raised before the returned task has completed.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NotInvited"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; joining again is safe.</exception>
    public Task<Joined> JoinAsync(string room, CancellationToken cancel = default) => _commands.JoinAsync(room, cancel);

    /// <summary>Works like <see cref="JoinAsync"/>, but the stream begins with the room's most recent items.</summary>
    /// <param name="room">The room.</param>
    /// <param name="newest">
    /// The maximum number of earlier items, 0 to 500. Use 0 to receive only new items, for example if you join many
    /// rooms and load the history only for the room on screen.
    /// </param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The user's join, and where the stream begins.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NotInvited"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; joining again is safe.</exception>
    public Task<Joined> JoinNewestAsync(string room, int newest, CancellationToken cancel = default) =>
        _commands.JoinNewestAsync(room, newest, ifMember: false, cancel);

    /// <summary>
    /// Works like <see cref="JoinNewestAsync"/> for a chat room of the user's list, but never makes the user a member.
    /// So it cannot undo a leave on another device.
    /// </summary>
    /// <inheritdoc cref="JoinNewestAsync" path="/param|/returns" />
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<Joined> SubscribeAsync(string room, int newest = 0, CancellationToken cancel = default) =>
        _commands.JoinNewestAsync(room, newest, ifMember: true, cancel);

    /// <summary>
    /// Ends the user's membership and the subscription to the room. It also succeeds if the user is not a member.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the leave.</returns>
    /// <exception cref="CommandRefusedException">
    /// The server rejected the command, which normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; leaving again is safe.</exception>
    public Task<long> LeaveAsync(string room, CancellationToken cancel = default) => _commands.LeaveAsync(room, cancel);

    /// <summary>Sends a message to a room that the user has joined.</summary>
    /// <param name="room">The room.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="cancel">Stops only the wait; the message may still be posted.</param>
    /// <returns>
    /// The message's sequence number, after the message is stored durably. The message also arrives in the room's
    /// stream.
    /// </returns>
    /// <exception cref="ArgumentException">
    /// The text contains half of a surrogate pair, or exceeds the frame size limit. Nothing was sent.
    /// </exception>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NotInRoom"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">
    /// The outcome is unknown. Check the history before you send the message again.
    /// </exception>
    public Task<long> SayAsync(string room, string text, CancellationToken cancel = default) =>
        _commands.SayAsync(room, text, cancel);

    /// <summary>
    /// Sends a reply to a message. Otherwise it works like <see cref="SayAsync(string, string, CancellationToken)" />.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="reply">The sequence number of the message to reply to.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="cancel">Stops only the wait; the message may still be posted.</param>
    /// <returns>The sequence number of the new message.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NoSuchMessage"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">
    /// The outcome is unknown. Check the history before you send the message again.
    /// </exception>
    public Task<long> ReplyAsync(string room, long reply, string text, CancellationToken cancel = default) =>
        _commands.ReplyAsync(room, reply, text, cancel);

    /// <summary>Answers a message within its thread, or begins a thread with it.</summary>
    /// <inheritdoc cref="ReplyAsync" path="/*[self::returns or self::exception]" />
    public Task<long> AnswerMessageAsync(
        string room,
        RoomItem message,
        string text,
        CancellationToken cancel = default
    ) => _commands.AnswerAsync(room, message, text, cancel);

    /// <summary>Sends a message with the application's type and data.</summary>
    /// <param name="room">The room.</param>
    /// <param name="text">0 to 8,000 characters, for clients that do not know the type.</param>
    /// <param name="type">At most 64 characters; null for none.</param>
    /// <param name="data">Any JSON value except JSON null, of at most 8,192 bytes and 16 levels; null for none.</param>
    /// <param name="reply">The sequence number of the message to reply to; 0 for none.</param>
    /// <param name="files">
    /// At most 10 files that <see cref="AttachAsync"/> returned for this room; null for none.
    /// </param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="SayAsync(string, string, CancellationToken)" path="/returns|/exception" />
    public Task<long> SayWithDataAsync(
        string room,
        string text,
        string? type,
        JsonElement? data,
        long reply = 0,
        IReadOnlyCollection<RoomFile>? files = null,
        CancellationToken cancel = default
    ) => _commands.SayWithDataAsync(room, text, type, data, reply, files, cancel);

    /// <summary>
    /// Replaces the text and the data of one of the user's messages. <see cref="EditAsync"/> keeps the data.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="data">Any JSON value except null, of at most 8,192 bytes and 16 levels.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="EditAsync" path="/returns|/exception" />
    public Task<long> EditWithDataAsync(
        string room,
        long seq,
        string text,
        JsonElement data,
        CancellationToken cancel = default
    ) => _commands.EditWithDataAsync(room, seq, text, data, cancel);

    /// <summary>
    /// Replaces the text of one of the user's messages. From then on, the history shows the new text in the original
    /// message too.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NoSuchMessage"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> EditAsync(string room, long seq, string text, CancellationToken cancel = default) =>
        _commands.EditAsync(room, seq, text, cancel);

    /// <summary>
    /// Deletes the text of a message, in the database too. Users can delete their own messages, and moderators any
    /// message.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NotAllowed"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> DeleteAsync(string room, long seq, CancellationToken cancel = default) =>
        _commands.DeleteAsync(room, seq, cancel);

    /// <summary>Adds or removes an emoji reaction to a message.</summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="emoji">At most 16 characters.</param>
    /// <param name="off">True removes the reaction.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change; 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NoSuchMessage"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> ReactAsync(
        string room,
        long seq,
        string emoji,
        bool off = false,
        CancellationToken cancel = default
    ) => _commands.ReactAsync(room, seq, emoji, off, cancel);

    /// <summary>
    /// Pins a message. This is allowed for moderators and owners, and for both users of a direct conversation. A room
    /// can have 50 pins.
    /// </summary>
    /// <returns>The sequence number of the change; 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NotAllowed"/> or <see cref="ErrorCodes.NotSupported"/>.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> PinMessageAsync(string room, long seq, CancellationToken cancel = default) =>
        _commands.PinMessageAsync(room, seq, cancel);

    /// <summary>
    /// Stops a message that is still being streamed, and keeps its text so far. A user can stop their own messages, and
    /// other users' replies to those messages. A moderator can stop any message.
    /// </summary>
    /// <inheritdoc cref="PinMessageAsync" path="/*[not(self::summary)]" />
    public Task<long> StopMessageAsync(string room, long seq, CancellationToken cancel = default) =>
        _commands.StopMessageAsync(room, seq, cancel);

    /// <summary>
    /// Blocks another user from sending direct messages and invitations to this user. If <paramref name="isOff"/> is
    /// true, removes the block.
    /// </summary>
    /// <returns>The sequence number of the change in their conversation, or 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.UnknownUser"/>.</exception>
    public Task<long> BlockAsync(string user, bool isOff = false, CancellationToken cancel = default) =>
        _commands.BlockAsync(user, isOff, cancel);

    /// <summary>Unpins a message.</summary>
    /// <inheritdoc cref="PinMessageAsync" path="/*[not(self::summary)]" />
    public Task<long> UnpinMessageAsync(string room, long seq, CancellationToken cancel = default) =>
        _commands.UnpinMessageAsync(room, seq, cancel);

    /// <summary>Changes a room, or a user's rights in it.</summary>
    /// <param name="room">The room.</param>
    /// <param name="act">
    /// The action, such as <c>invite</c>, <c>ban</c> or <c>title</c> (docs/client-protocol.md, "Permissions").
    /// </param>
    /// <param name="whom">The target user; null if the action applies to the room.</param>
    /// <param name="text">The new title or topic; null for all other actions.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change; 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NotAllowed"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> DoAsync(
        string room,
        string act,
        string? whom = null,
        string? text = null,
        CancellationToken cancel = default
    ) => _commands.DoAsync(room, act, whom, text, cancel);

    /// <summary>
    /// Sends a message with files. Otherwise it works like <see cref="SayAsync(string, string, CancellationToken)"/>.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="files">
    /// At most 10 files that <see cref="AttachAsync"/> returned for this room. A file can belong to only one message.
    /// </param>
    /// <param name="reply">The sequence number of the message to reply to; 0 for none.</param>
    /// <param name="cancel">Stops only the wait; the message may still be posted.</param>
    /// <returns>The sequence number of the message.</returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.NoSuchFile"/>. The command normally had no effect.
    /// </exception>
    /// <exception cref="ClientResetException">
    /// The outcome is unknown. Check the history before you send the message again.
    /// </exception>
    [OverloadResolutionPriority(-1)] // SayAsync(room, text, default) must bind to the overload without files.
    public Task<long> SayAsync(
        string room,
        string text,
        IReadOnlyCollection<RoomFile> files,
        long reply = 0,
        CancellationToken cancel = default
    ) => _commands.SayAsync(room, text, files, reply, cancel);

    // File transfers

    /// <summary>
    /// Uploads a file to a room. The user can attach it to a message there within a day; otherwise it is deleted.
    /// </summary>
    /// <param name="room">A room that the user has joined; conferences have no files.</param>
    /// <param name="name">The file name, at most 255 characters. A leading path is removed.</param>
    /// <param name="content">
    /// The content, from the stream's current position to its end: at least 1 byte and at most the server's limit. The
    /// stream must be seekable, because the upload is repeated if a node fails. It is left open.
    /// </param>
    /// <param name="cancel">Cancels the upload.</param>
    /// <returns>
    /// The file, for <see cref="SayAsync(string, string, IReadOnlyCollection{RoomFile}, long, CancellationToken)"/>.
    /// </returns>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.FileTooLarge"/>. The file was not stored.
    /// </exception>
    /// <exception cref="ClusterClientException">
    /// No node could be reached (<see cref="ErrorCodes.Unreachable"/>).
    /// </exception>
    public Task<RoomFile> AttachAsync(string room, string name, Stream content, CancellationToken cancel = default) =>
        _files.UploadAsync(room, name, content, cancel);

    /// <summary>Downloads a file that is attached to a message.</summary>
    /// <param name="room">The room of the message.</param>
    /// <param name="id">The file's <see cref="RoomFile.Id"/>.</param>
    /// <param name="cancel">Stops the wait for the download to begin.</param>
    /// <returns>A stream that reads the content as it arrives. The caller must dispose it.</returns>
    /// <exception cref="CommandRefusedException">
    /// <see cref="ErrorCodes.NoSuchFile"/> if the file does not exist or the user may not read its message, or
    /// <see cref="ErrorCodes.FileDamaged"/>.
    /// </exception>
    /// <exception cref="ClusterClientException">
    /// No node could be reached (<see cref="ErrorCodes.Unreachable"/>).
    /// </exception>
    public Task<Stream> OpenFileAsync(string room, string id, CancellationToken cancel = default) =>
        _files.DownloadAsync(room, id, cancel);

    // Queries

    /// <summary>Reads a room's history. This does not affect the items that the subscription delivers.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="after">The page starts after this sequence number; 0 starts with the oldest item.</param>
    /// <param name="limit">1 to 500.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<HistoryPage> HistoryAsync(string room, long after, int limit, CancellationToken cancel = default) =>
        _queries.HistoryAsync(room, after, limit, cancel);

    /// <summary>
    /// Reads the newest items before a sequence number, in order. This does not affect the items that the subscription
    /// delivers.
    /// </summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="before">The page ends before this sequence number.</param>
    /// <param name="limit">1 to 500.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <param name="onlyMessages">Leaves out the other items, such as joins. A page then has 100 at most.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<HistoryPage> HistoryBeforeAsync(
        string room,
        long before,
        int limit,
        CancellationToken cancel = default,
        bool onlyMessages = false
    ) => _queries.HistoryBeforeAsync(room, before, limit, onlyMessages, cancel);

    /// <summary>Searches messages by text and returns the newest first.</summary>
    /// <param name="text">1 to 100 characters, as in <see cref="MessageSearch.Text"/>.</param>
    /// <param name="room">A room of which the user is a member; null searches all their rooms.</param>
    /// <param name="before">
    /// The <see cref="SearchPage.Before"/> of the previous page; 0 starts with the newest message.
    /// </param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<SearchPage> SearchAsync(
        string text,
        string? room = null,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    ) => _queries.SearchAsync(text, room, before, limit, cancel);

    /// <summary>Searches messages with filters, or reads a thread. The newest come first.</summary>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<SearchPage> FindMessagesAsync(MessageSearch search, CancellationToken cancel = default) =>
        _queries.FindMessagesAsync(search, cancel);

    /// <summary>Lists the read and unread messages that mention the user, the newest first.</summary>
    /// <param name="before">
    /// The <see cref="SearchPage.Before"/> of the previous page; 0 starts with the newest message.
    /// </param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<SearchPage> MentionsAsync(long before = 0, int limit = 20, CancellationToken cancel = default) =>
        _queries.MentionsAsync(before, limit, cancel);

    /// <summary>Lists the public rooms that the user may join.</summary>
    /// <param name="text">The text to find in the name, title or topic; empty lists all rooms.</param>
    /// <param name="behind">The <see cref="DirectoryPage.Behind"/> of the previous page; null for the first.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">
    /// <see cref="ErrorCodes.NotAllowed"/> if the server does not list its rooms.
    /// </exception>
    public Task<DirectoryPage> DirectoryAsync(
        string text = "",
        string? behind = null,
        int limit = 50,
        CancellationToken cancel = default
    ) => _queries.DirectoryAsync(text, behind, limit, cancel);

    /// <summary>Returns the users whom this user has blocked.</summary>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<IReadOnlyList<string>> BlockedAsync(CancellationToken cancel = default) =>
        _queries.BlockedAsync(cancel);

    /// <summary>Returns the users who are invited to a room, sorted by name.</summary>
    /// <inheritdoc cref="MembersAsync" path="/*[not(self::summary)]" />
    public Task<IReadOnlyList<RoomMember>> InvitedAsync(
        string room,
        string? behind = null,
        int limit = Require.ListMax,
        CancellationToken cancel = default
    ) => _queries.InvitedAsync(room, behind, limit, cancel);

    /// <summary>Reads the pinned messages of a room, the newest message first.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="before">The <see cref="SearchPage.Before"/> of the previous page; 0 for the first page.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<SearchPage> PinnedMessagesAsync(string room, long before = 0, CancellationToken cancel = default) =>
        _queries.PinnedMessagesAsync(room, before, cancel);

    /// <summary>Returns the members of a room, sorted by name.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="behind">The last name on the previous page; null for the first page.</param>
    /// <param name="limit">1 to 500.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<IReadOnlyList<RoomMember>> MembersAsync(
        string room,
        string? behind = null,
        int limit = Require.ListMax,
        CancellationToken cancel = default
    ) => _queries.MembersAsync(room, behind, limit, cancel);

    /// <summary>
    /// Returns the rooms that the user has joined or is invited to. <see cref="RoomsChanged"/> signals when to ask
    /// again.
    /// </summary>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<IReadOnlyList<OwnRoom>> RoomsAsync(CancellationToken cancel = default) => _queries.RoomsAsync(cancel);

    /// <summary>
    /// Returns a complete page of the user's rooms, but transfers only the entries that differ from the known ones.
    /// <see cref="RoomsAsync"/> returns only the first page, of up to 1,000 rooms.
    /// </summary>
    /// <param name="known">The entries that the caller has. The first 1,000 are compared.</param>
    /// <param name="after">The <see cref="OwnRoomsPage.After"/> of the previous page; 0 for the first.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<OwnRoomsPage> RefreshRoomsAsync(
        IEnumerable<OwnRoom> known,
        long after = 0,
        CancellationToken cancel = default
    ) => _queries.RoomsPageAsync(known, after, cancel);

    /// <summary>Returns the display names and avatars of users. Unknown users are omitted.</summary>
    /// <param name="users">1 to 500 user ids.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<IReadOnlyList<UserDescription>> UsersAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    ) => _queries.UsersAsync(users, cancel);

    /// <summary>Searches the application's user directory.</summary>
    /// <param name="text">The search text; the directory decides what matches.</param>
    /// <param name="limit">1 to 50.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.BadCommand"/>.</exception>
    public Task<IReadOnlyList<UserDescription>> SearchUsersAsync(
        string text,
        int limit = 20,
        CancellationToken cancel = default
    ) => _queries.SearchUsersAsync(text, limit, cancel);

    /// <summary>Returns a chat room's title, topic, type, data and size.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task<RoomDetails> InfoAsync(string room, CancellationToken cancel = default) =>
        _queries.InfoAsync(room, cancel);

    // Presence, typing and read positions

    /// <summary>Checks which of the given users are connected to any node.</summary>
    /// <param name="users">1 to 500 names.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<PresenceReport> PresenceAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default) =>
        _activity.PresenceAsync(users, cancel);

    /// <summary>Records that the user has read a room up to a message. The position never moves back.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task MarkReadAsync(string room, long seq, CancellationToken cancel = default) =>
        _activity.MarkReadAsync(room, seq, cancel);

    /// <summary>Notifies a room's subscribers that the user is typing. Repeat the call every 5 s.</summary>
    /// <param name="room">A room that the user is a member of.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotInRoom"/>.</exception>
    public Task TypingAsync(string room, CancellationToken cancel = default) => _activity.TypingAsync(room, cancel);

    /// <summary>
    /// Limits the <see cref="Typing"/> event to one room, so that the server need not send the notifications of the
    /// other rooms. Call it again after a reconnect.
    /// </summary>
    /// <param name="room">The room on screen; null for none.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task FocusAsync(string? room, CancellationToken cancel = default) => _activity.FocusAsync(room, cancel);

    /// <summary>Sets the user's status on all their devices.</summary>
    /// <param name="show">
    /// The user's availability: <c>available</c>, <c>away</c>, <c>busy</c>, <c>doNotDisturb</c> or <c>invisible</c>.
    /// </param>
    /// <param name="text">A status text of at most 100 characters.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.BadCommand"/>.</exception>
    public Task SetStatusAsync(string show, string text = "", CancellationToken cancel = default) =>
        _activity.SetStatusAsync(show, text, cancel);

    /// <summary>
    /// Replaces the set of watched users, whose presence <see cref="PeopleChanged"/> reports. Call it again after each
    /// <see cref="ConnectionChange.Connected"/>.
    /// </summary>
    /// <param name="users">At most 1,000 names. An empty collection stops watching.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.BadCommand"/>.</exception>
    public Task WatchAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default) =>
        _activity.WatchAsync(users, cancel);

    /// <summary>
    /// Works like <see cref="WatchAsync"/>, and returns the names that the application's user directory does not know.
    /// </summary>
    /// <inheritdoc cref="WatchAsync" path="/*[not(self::summary)]" />
    public Task<IReadOnlyList<string>> WatchUsersAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    ) => _activity.WatchUsersAsync(users, cancel);

    // The constructor passes these callbacks to the dispatcher and the driver before _files and _sender exist. That is
    // safe, because the methods read those fields only when they are called.
    private void OnConnected(string node) => _files.OnConnected(node);

    private Task<TimeSpan?> RenewTokenAsync(string token, CancellationToken cancel) =>
        _sender.RenewTokenAsync(token, cancel);
}

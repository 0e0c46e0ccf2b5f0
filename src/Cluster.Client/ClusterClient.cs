using System.Collections.Concurrent;

namespace ActorCluster.Client;

/// <summary>
/// A chat client of the cluster. It stays connected to one node after the other, and while it does, no acknowledged command is lost,
/// none takes effect twice, and every room's items arrive in order, each once.
/// </summary>
/// <remarks>
/// <para>Safe to use from any thread. The events are raised one after the other on the client's reading loop: subscribe before
/// <see cref="ConnectAsync"/>, return quickly, do not wait in a handler for a command of the same client (awaiting without blocking, in an
/// <c>async void</c> handler, is fine). A handler that throws ends the client with <see cref="ErrorCodes.HandlerFailed"/>, since an
/// item that was half handled can be neither repeated nor skipped.</para>
/// <para>A command completes when the server has it on stable storage, however many fail-overs that takes. Cancelling its token stops the
/// waiting only: the command may still take effect. Commands to one room take effect in the order of the calls.</para>
/// <para>A public room goes by its plain name, 1 to 64 characters; <see cref="RoomAddress"/> names the others and tells what a room is.</para>
/// </remarks>
public sealed partial class ClusterClient : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, ClientConference> _conferences = new(StringComparer.Ordinal);
    private readonly ClientDriver _driver;
    private readonly string _givenUser;
    private readonly TimeSpan _commandTimeout;
    private readonly TimeProvider _time;
    private readonly HttpClient? _http;
    private readonly string _path;

    /// <summary>Creates a client without connecting it.</summary>
    /// <param name="options">The options. They are validated here, and all errors are reported at once.</param>
    /// <exception cref="ArgumentException">An option is out of its range; the message names each.</exception>
    public ClusterClient(ClusterClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _driver = new ClientDriver(options, this);
        (_givenUser, _commandTimeout, _time, _http) = (
            options.User ?? "",
            options.CommandTimeout,
            options.Time,
            options.Http
        );
        _path = options.Path;
    }

    /// <summary>
    /// Items of the rooms that the user has joined: in order, each once, without gaps (but for items the server no longer keeps).
    /// </summary>
    public event Action<RoomItems>? ItemsReceived;

    /// <summary>
    /// Raised when items of a room were skipped: they have expired, or the client was disconnected and
    /// <see cref="ClusterClientOptions.NewestMax"/> is set.
    /// </summary>
    public event Action<RoomSkipped>? ItemsSkipped;

    /// <summary>
    /// The server's database went back, by a restore or a fail-over that lost commits. Drop the items that you hold after
    /// <see cref="RoomRewound.After"/>: <see cref="ItemsReceived"/> goes on from there with what the room has now.
    /// </summary>
    public event Action<RoomRewound>? Rewound;

    /// <summary>
    /// Raised with the users whose profiles have changed since <see cref="UsersAsync"/> was asked about them. Ask again, also after a reconnect.
    /// </summary>
    public event Action<IReadOnlyList<string>>? ProfilesChanged;

    /// <summary>
    /// Raised with the text so far of an open message, also after a join or a reconnect. An <see cref="RoomItemKind.Edited"/> item
    /// ends the message.
    /// </summary>
    public event Action<MessageGrowth>? MessageGrew;

    /// <summary>Raised when a user is typing in a room that this user has joined.</summary>
    public event Action<RoomTyping>? Typing;

    /// <summary>Raised when the result of <see cref="RoomsAsync"/> has changed. Always ask again after a reconnect.</summary>
    public event Action? RoomsChanged;

    /// <summary>With <see cref="ClusterClientOptions.Reads"/>: raised when the user has read a room on another device.</summary>
    public event Action<ReadPosition>? ReadElsewhere;

    /// <summary>
    /// Raised with the presence of the users passed to <see cref="WatchAsync"/>: first all of them, then those who have changed.
    /// </summary>
    public event Action<IReadOnlyList<PersonStatus>>? PeopleChanged;

    /// <summary>
    /// A room's stream ended without a call of <see cref="LeaveAsync"/>: the user left elsewhere, is no member, or may no longer read it
    /// (<see cref="ErrorCodes.NotAllowed"/>). The client does not join again by itself.
    /// </summary>
    public event Action<RoomEnded>? RoomEnded;

    /// <summary>Raised when the connection is established or lost, or the server asks the client to move.</summary>
    public event Action<ConnectionChange>? ConnectionChanged;

    /// <summary>The name of the node connected to; empty while there is none.</summary>
    public string Node => _driver.Ask(static s => s.Node);

    /// <summary>The nodes that the server named last, in fail-over order.</summary>
    public IReadOnlyList<ClusterServer> Servers => _driver.Ask(static s => s.Servers);

    /// <summary>The user's name as the server has it; before the first welcome <see cref="ClusterClientOptions.User"/>, or empty.</summary>
    public string User => _driver.Ask(static s => s.User) is { Length: > 0 } told ? told : _givenUser;

    /// <summary>The id that the server gave this client, 32 hex digits; empty before the first welcome.</summary>
    public string ClientId => _driver.Ask(static s => s.ClientId);

    /// <summary>How often a node welcomed this client after the first time.</summary>
    public int FailOvers => _driver.Ask(static s => s.FailOvers);

    /// <summary>
    /// Connects; from then on the client keeps itself connected until it is disposed. Later calls wait for the same welcome.
    /// </summary>
    /// <param name="cancel">Stops the waiting only; the client goes on trying until it is disposed.</param>
    /// <exception cref="ClusterClientException">
    /// The user or this version is refused, or no host welcomed the client (<see cref="ErrorCodes.Unreachable"/>). The client has
    /// ended; make another.
    /// </exception>
    public Task ConnectAsync(CancellationToken cancel = default) => _driver.ConnectAsync(cancel);

    /// <summary>A conference; the same object for the same name.</summary>
    /// <param name="name">1 to 64 characters, no control characters; compared byte by byte.</param>
    public ClientConference Conference(string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return _conferences.GetOrAdd(name, static (key, client) => new ClientConference(client, key), this);
    }

    /// <summary>One of the application's entities. This sends nothing.</summary>
    /// <param name="kind">As the server gave it to <c>WithEntities</c>.</param>
    /// <param name="id">1 to 128 characters, no control characters; compared exactly.</param>
    public ClientEntity Entity(string kind, string id)
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ArgumentException.ThrowIfNullOrEmpty(id);
        return new ClientEntity(this, _driver, kind, id);
    }

    /// <summary>
    /// Ends the client within about a second. Commands without an answer end with <see cref="ErrorCodes.Disposed"/>; their effect is
    /// unknown. The user stays a member of the rooms. A second call waits for the first.
    /// </summary>
    public ValueTask DisposeAsync() => _driver.DisposeAsync();

    internal void Raise(RoomItems items)
    {
        if (RoomAddress.KindOf(items.Room) == RoomKind.Conference)
            Conference(RoomAddress.NameOf(items.Room)).Raise(items);
        else
            ItemsReceived?.Invoke(items);
    }

    internal void Raise(RoomEnded room)
    {
        if (RoomAddress.KindOf(room.Room) == RoomKind.Conference)
            Conference(RoomAddress.NameOf(room.Room)).Raise(room);
        else
            RoomEnded?.Invoke(room);
    }

    internal void Raise(ConnectionChange change)
    {
        if (change is ConnectionChange.Connected(var node, _))
            Moved(node);
        ConnectionChanged?.Invoke(change);
    }

    internal void Raise(RoomRewound rewound) => Rewound?.Invoke(rewound);

    internal void Raise(RoomSkipped skipped) => ItemsSkipped?.Invoke(skipped);

    internal void RaiseProfilesChanged(IReadOnlyList<string> users) => ProfilesChanged?.Invoke(users);

    internal void Raise(MessageGrowth growth) => MessageGrew?.Invoke(growth);

    internal void Raise(RoomTyping typing) => Typing?.Invoke(typing);

    internal void Raise(IReadOnlyList<PersonStatus> people) => PeopleChanged?.Invoke(people);

    internal void Raise(ReadPosition position) => ReadElsewhere?.Invoke(position);

    internal void RaiseRoomsChanged() => RoomsChanged?.Invoke();

    /// <summary>Returns the time until the new token expires; null if it does not.</summary>
    internal async Task<TimeSpan?> RenewAsync(string token, CancellationToken cancel) =>
        (TimeSpan?)
            (await RunAsync(CommandKind.Renew, "", new() { AccessToken = token }, cancel).ConfigureAwait(false)).Found;

    /// <exception cref="ArgumentException">A text is none, or the command is longer than a frame may be.</exception>
    internal Task<Answer> RunAsync(CommandKind kind, string room, CommandFields fields, CancellationToken cancel) =>
        RunAsync(new PendingCommand(kind, room, ClientFrames.Body(kind, room, fields)), cancel);

    private async Task<Answer> RunAsync(PendingCommand command, CancellationToken cancel)
    {
        _driver.Submit(command);
        Answer answer;
        try
        {
            answer = await command.Task.WaitAsync(_commandTimeout, _time, cancel).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            command.Abandoned = true;
            throw new TimeoutException(
                $"No answer to '{command.Kind}' within the CommandTimeout of {_commandTimeout}; it may still take effect."
            );
        }
        catch (OperationCanceledException)
        {
            command.Abandoned = true;
            throw;
        }
        return answer.Code is null
            ? answer
            : throw new CommandRefusedException(answer.Code, answer.Message ?? "")
            {
                Starts = answer.Found as DateTimeOffset?,
            };
    }
}

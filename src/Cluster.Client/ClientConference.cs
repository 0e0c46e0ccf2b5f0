using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// A conference in which this client's user takes part. Thread-safe. Commands complete or fail like those of
/// <see cref="ClusterClient"/>.
/// </summary>
public sealed class ClientConference
{
    private static readonly TimeSpan LobbyPollInterval = TimeSpan.FromSeconds(1);

    private readonly ClusterClient _client;
    private readonly CommandSender _sender;
    private readonly string _room;

    internal ClientConference(ClusterClient client, CommandSender sender, string name)
    {
        _client = client;
        _sender = sender;
        _room = RoomAddress.Conference(name);
        Name = name;
    }

    /// <summary>
    /// Raised for the conference's events after the user has joined: in order, once each and without gaps.
    /// </summary>
    public event Action<RoomItems>? ItemsReceived;

    /// <summary>
    /// Raised when the user is no longer in the conference without having left: it ended, a host removed them, the
    /// server's policy rejects them, or they were disconnected for too long. In the last case the code is
    /// <see cref="ErrorCodes.NotInRoom"/>, and the user can join again.
    /// </summary>
    public event Action<RoomEnded>? Ended;

    /// <summary>The conference's name.</summary>
    public string Name { get; }

    /// <summary>
    /// The time at which the conference opens, while <see cref="JoinAsync"/> is waiting for that. Otherwise null.
    /// </summary>
    public DateTimeOffset? Starts { get; private set; }

    /// <summary>Creates the conference with the user as its host. The user still has to join it.</summary>
    /// <exception cref="CommandRefusedException">
    /// For example <see cref="ErrorCodes.RoomExists"/>: a name can be used only once.
    /// </exception>
    public Task<long> ScheduleAsync(ConferencePlan? plan = null, CancellationToken cancel = default) =>
        _sender.SendForSeqAsync(CommandKind.Schedule, _room, new() { Plan = plan ?? new ConferencePlan() }, cancel);

    /// <summary>
    /// Joins the conference, and waits without a time limit until a host admits the user or the conference opens. A
    /// conference that does not exist is created, with the user as its host.
    /// </summary>
    /// <param name="waits">Called once if the user has to wait; see <see cref="Starts"/>.</param>
    /// <param name="cancel">Stops the wait. Call <see cref="LeaveAsync"/> afterwards to leave the lobby.</param>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.Locked"/>.</exception>
    public async Task<Joined> JoinAsync(Action? waits = null, CancellationToken cancel = default)
    {
        while (true)
        {
            try
            {
                var joined = await _client.JoinAsync(_room, cancel).ConfigureAwait(false);
                Starts = null;
                return joined;
            }
            catch (CommandRefusedException rejection) when (rejection.Code == ErrorCodes.Waiting)
            {
                Starts = rejection.Starts;
                waits?.Invoke();
                waits = null;
            }
            await Task.Delay(LobbyPollInterval, cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Leaves the conference or its lobby.</summary>
    public Task<long> LeaveAsync(CancellationToken cancel = default) => _client.LeaveAsync(_room, cancel);

    /// <summary>Sends a message to the conference's chat.</summary>
    public Task<long> SayAsync(string text, CancellationToken cancel = default) =>
        _client.SayAsync(_room, text, cancel);

    /// <summary>
    /// Sends a message with a type and data to the conference's chat; see <see cref="ClusterClient.SayWithDataAsync"/>.
    /// </summary>
    public Task<long> SayWithDataAsync(
        string text,
        string? type,
        JsonElement? data,
        CancellationToken cancel = default
    ) => _client.SayWithDataAsync(_room, text, type, data, cancel: cancel);

    /// <inheritdoc cref="ClusterClient.HistoryAsync" />
    public Task<HistoryPage> HistoryAsync(long after, int limit, CancellationToken cancel = default) =>
        _client.HistoryAsync(_room, after, limit, cancel);

    /// <summary>Performs an action in the conference.</summary>
    /// <param name="act">The action, such as <c>mute</c>. docs/reference/conference-protocol.md lists them.</param>
    /// <param name="whom">The target user; null for the calling user, or if the action applies to everyone.</param>
    /// <param name="media">For <c>send</c>: which of audio, camera and screen the user sends from now on.</param>
    /// <param name="cancel">Stops the wait; the action may still take effect.</param>
    /// <returns>The action's sequence number, or 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotHost"/>.</exception>
    public async Task<long> DoAsync(
        string act,
        string? whom = null,
        IReadOnlyList<string>? media = null,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(act);
        var fields = new CommandFields
        {
            Act = act,
            Whom = whom,
            Media = media,
        };
        return await _sender.SendForSeqAsync(CommandKind.Do, _room, fields, cancel).ConfigureAwait(false);
    }

    /// <summary>
    /// Returns the current state. Events after its <see cref="ConferenceState.Seq"/> arrive through
    /// <see cref="ItemsReceived"/>.
    /// </summary>
    public Task<ConferenceState> StateAsync(CancellationToken cancel = default) =>
        _sender.SendForResultAsync<ConferenceState>(CommandKind.State, _room, default, cancel);

    /// <summary>Changes the start time. Only a host may do this. Null opens the conference immediately.</summary>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotHost"/>.</exception>
    public Task<long> RescheduleAsync(DateTimeOffset? starts, CancellationToken cancel = default) =>
        _sender.SendForSeqAsync(
            CommandKind.Reschedule,
            _room,
            new() { Plan = new ConferencePlan { Starts = starts } },
            cancel
        );

    /// <summary>
    /// Creates a link for guests, who have no account and connect with <see cref="GuestPass"/>. Only a host may do
    /// this.
    /// </summary>
    /// <param name="expires">When the link expires, within the next 90 days. The default is one day from now.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <returns>The link's token. The action <c>revokeLinks</c> makes all links invalid.</returns>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NotHost"/>.</exception>
    public Task<string> CreateGuestLinkAsync(DateTimeOffset? expires = null, CancellationToken cancel = default) =>
        _sender.SendForResultAsync<string>(CommandKind.GuestLink, _room, new() { Until = expires }, cancel);

    /// <summary>Deletes a chat message. Users can delete their own messages, and hosts any message.</summary>
    /// <exception cref="CommandRefusedException">For example <see cref="ErrorCodes.NoSuchMessage"/>.</exception>
    public Task<long> DeleteAsync(long seq, CancellationToken cancel = default) =>
        _client.DeleteAsync(_room, seq, cancel);

    internal void Raise(RoomItems items) => ItemsReceived?.Invoke(items with { Room = Name });

    internal void Raise(RoomEnded ended) => Ended?.Invoke(ended with { Room = Name });
}

using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// A conference in which this client's user takes part. Thread-safe. Commands complete or fail like those of
/// <see cref="ClusterClient"/>.
/// </summary>
public sealed class ClientConference
{
    private static readonly TimeSpan LobbyPause = TimeSpan.FromSeconds(1);

    private readonly ClusterClient _client;
    private readonly string _room;

    internal ClientConference(ClusterClient client, string name) =>
        (_client, _room, Name) = (client, RoomAddress.Conference(name), name);

    /// <summary>Raised for the conference's events after the user has joined: in order, once each and without gaps.</summary>
    public event Action<RoomItems>? ItemsReceived;

    /// <summary>
    /// Raised when the user is no longer in the conference without having left: it ended, a host removed them, the server's policy
    /// rejects them, or they were disconnected for too long (<see cref="ErrorCodes.NotInRoom"/>: join again).
    /// </summary>
    public event Action<RoomEnded>? Ended;

    /// <summary>The conference's name.</summary>
    public string Name { get; }

    /// <summary>While <see cref="JoinAsync"/> waits for the conference to open: when it does. Otherwise null.</summary>
    public DateTimeOffset? Starts { get; private set; }

    /// <summary>Creates the conference with the user as its host. The user still has to join it.</summary>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.RoomExists"/>: a name is used once.</exception>
    public async Task<long> ScheduleAsync(ConferencePlan? plan = null, CancellationToken cancel = default) =>
        (
            await _client
                .RunAsync(CommandKind.Schedule, _room, new() { Plan = plan ?? new ConferencePlan() }, cancel)
                .ConfigureAwait(false)
        ).Seq;

    /// <summary>
    /// Joins the conference, and waits without a time limit until a host admits the user or the conference opens. A conference
    /// that does not exist is created, with the user as its host.
    /// </summary>
    /// <param name="waits">Called once if the user has to wait; see <see cref="Starts"/>.</param>
    /// <param name="cancel">Stops the waiting; then call <see cref="LeaveAsync"/>.</param>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.Locked"/>.</exception>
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
            catch (CommandRefusedException refused) when (refused.Code == ErrorCodes.Waiting)
            {
                Starts = refused.Starts;
                waits?.Invoke();
                waits = null;
            }
            await Task.Delay(LobbyPause, cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Leaves the conference or its lobby.</summary>
    public Task<long> LeaveAsync(CancellationToken cancel = default) => _client.LeaveAsync(_room, cancel);

    /// <summary>Sends a message to the conference's chat.</summary>
    public Task<long> SayAsync(string text, CancellationToken cancel = default) =>
        _client.SayAsync(_room, text, cancel);

    /// <summary>Sends a message with a type and data to the conference's chat; see <see cref="ClusterClient.SayWithDataAsync"/>.</summary>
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
    /// <param name="act">Such as <c>mute</c> (docs/client-protocol.md).</param>
    /// <param name="whom">The target user; null for the calling user, or if the action applies to everyone.</param>
    /// <param name="media">For <c>send</c>: which of audio, camera and screen the user sends from now on.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The action's sequence number, or 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotHost"/>.</exception>
    public async Task<long> DoAsync(
        string act,
        string? whom = null,
        IReadOnlyList<string>? media = null,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(act);
        return (
            await _client
                .RunAsync(
                    CommandKind.Do,
                    _room,
                    new()
                    {
                        Act = act,
                        Whom = whom,
                        Media = media,
                    },
                    cancel
                )
                .ConfigureAwait(false)
        ).Seq;
    }

    /// <summary>Returns the current state. Events after its <see cref="ConferenceState.Seq"/> arrive as items.</summary>
    public async Task<ConferenceState> StateAsync(CancellationToken cancel = default)
    {
        var answer = await _client.RunAsync(CommandKind.State, _room, default, cancel).ConfigureAwait(false);
        return (ConferenceState)answer.Found!;
    }

    /// <summary>Moves the start, as a host; null opens it at once.</summary>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotHost"/>.</exception>
    public async Task<long> RescheduleAsync(DateTimeOffset? starts, CancellationToken cancel = default) =>
        (
            await _client
                .RunAsync(
                    CommandKind.Reschedule,
                    _room,
                    new() { Plan = new ConferencePlan { Starts = starts } },
                    cancel
                )
                .ConfigureAwait(false)
        ).Seq;

    /// <summary>Makes a link for people without an account, as a host. They connect with <see cref="GuestPass"/>.</summary>
    /// <param name="expires">Within the next 90 days; by default after one day.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <returns>The link's token. The action <c>revokeLinks</c> makes all links invalid.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotHost"/>.</exception>
    public async Task<string> CreateGuestLinkAsync(
        DateTimeOffset? expires = null,
        CancellationToken cancel = default
    ) =>
        (string)
            (
                await _client
                    .RunAsync(CommandKind.GuestLink, _room, new() { Until = expires }, cancel)
                    .ConfigureAwait(false)
            ).Found!;

    /// <summary>Deletes a message of its chat: the user's own, or as a host any.</summary>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NoSuchMessage"/>.</exception>
    public Task<long> DeleteAsync(long seq, CancellationToken cancel = default) =>
        _client.DeleteAsync(_room, seq, cancel);

    internal void Raise(RoomItems items) => ItemsReceived?.Invoke(items with { Room = Name });

    internal void Raise(RoomEnded ended) => Ended?.Invoke(ended with { Room = Name });
}

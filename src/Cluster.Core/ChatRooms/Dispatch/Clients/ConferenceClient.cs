using System.Runtime.CompilerServices;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Commands;

/// <summary>
/// Implements <see cref="IConferences"/> by turning each call into a request to this node's <see cref="IChatHost"/>.
/// </summary>
internal sealed class ConferenceClient(
    IChatHost host,
    MessageFilters? filters = null,
    GuestLinks? guestLinks = null,
    IGuestChoice? gateway = null
) : IConferences, IDisposable
{
    private readonly TrustedCalls _calls = new(host, filters, gateway is { AllowsGuests: false } ? null : guestLinks);
    private readonly RoomCalls _reads = new(host);

    public Task<RoomReply> ScheduleAsync(
        string conference,
        string host,
        ConferencePlan? plan = null,
        CancellationToken cancel = default
    ) =>
        CallAsync(
            conference,
            new ConferenceCommand.Schedule(ChatNames.ValidateUser(host), plan ?? new ConferencePlan()),
            null,
            cancel
        );

    public Task<RoomReply> JoinAsync(string conference, string user, CancellationToken cancel = default) =>
        CallAsync(conference, new JoinCommand(ChatNames.ValidateUser(user)), null, cancel);

    public Task<RoomReply> LeaveAsync(string conference, string user, CancellationToken cancel = default) =>
        CallAsync(conference, new LeaveCommand(ChatNames.ValidateUser(user)), null, cancel);

    public Task<RoomReply> SayAsync(
        string conference,
        string user,
        string text,
        Guid? once = null,
        CancellationToken cancel = default
    ) => CallAsync(conference, new SayCommand(ChatNames.ValidateUser(user), text), once, cancel);

    public Task<RoomReply> SendAsync(
        string conference,
        string user,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) => CallAsync(conference, message.ToCommand(ChatNames.ValidateUser(user)), once, cancel);

    public Task<RoomReply> PostSystemMessageAsync(
        string conference,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) => CallAsync(conference, message.ToCommand(""), once, cancel);

    public Task<RoomReply> DoAsync(
        string conference,
        string user,
        ConferenceAct act,
        string? whom = null,
        MediaKinds sends = MediaKinds.None,
        CancellationToken cancel = default
    ) =>
        CallAsync(
            conference,
            new ConferenceCommand.Do(
                ChatNames.ValidateUser(user),
                act,
                whom is null ? "" : ChatNames.ValidateUser(whom),
                sends
            ),
            null,
            cancel
        );

    public async Task<ConferenceView?> ViewAsync(string conference, CancellationToken cancel = default)
    {
        var (found, rejection) = await _calls
            .TrySendAsync("", new ConferenceStateRequest(KeyOf(conference)), cancel)
            .ConfigureAwait(false);
        return rejection is null ? ConferenceView.From(found.State, found.Status.Head) : null;
    }

    public IAsyncEnumerable<ConferenceEntry> ListenAsync(
        string conference,
        long? after = null,
        CancellationToken cancel = default
    )
    {
        if (after is { } seq)
            ArgumentOutOfRangeException.ThrowIfNegative(seq, nameof(after));
        return SubscribeAsync(KeyOf(conference), after, cancel);
    }

    public Task<RoomReply> RescheduleAsync(
        string conference,
        string host,
        DateTimeOffset? starts,
        CancellationToken cancel = default
    ) => CallAsync(conference, new ConferenceCommand.Reschedule(ChatNames.ValidateUser(host), starts), null, cancel);

    public Task<RoomReply> DeleteAsync(string conference, string user, long seq, CancellationToken cancel = default) =>
        CallAsync(conference, new DeleteCommand(ChatNames.ValidateUser(user), seq), null, cancel);

    public async Task<string> CreateGuestLinkAsync(
        string conference,
        string host,
        DateTimeOffset? expires = null,
        CancellationToken cancel = default
    )
    {
        var link = await _calls
            .SendAsync(ChatNames.ValidateUser(host), new GuestLinkRequest(KeyOf(conference), expires), cancel)
            .ConfigureAwait(false);
        return link.Token;
    }

    public void Dispose() => _reads.Dispose();

    private static string KeyOf(string conference) => ConferenceKey.Of(ChatNames.ValidateConference(conference));

    private Task<RoomReply> CallAsync(string conference, RoomCommand command, Guid? once, CancellationToken cancel) =>
        _calls.CommandAsync(KeyOf(conference), command, once, cancel);

    private async IAsyncEnumerable<ConferenceEntry> SubscribeAsync(
        string room,
        long? after,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        await foreach (var item in _reads.SubscribeAsync(room, after, cancel).ConfigureAwait(false))
            yield return ConferenceEntry.From(item);
    }
}

using System.Runtime.CompilerServices;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary><see cref="IChatRooms"/> over this node's host.</summary>
internal sealed class ChatRoomClient(IChatHost host) : IChatRooms, IDisposable
{
    private readonly RoomCalls _calls = new(host);

    public Task<RoomReply> CreateAsync(string room, string user, string title = "", string topic = "", CancellationToken cancel = default) =>
        CallAsync(room, new CreateCommand(ChatNames.User(user)) { Title = ChatNames.Line(title), Topic = ChatNames.Line(topic) }, null, cancel);

    public Task<RoomReply> JoinAsync(string room, string user, CancellationToken cancel = default) => CallAsync(room, new JoinCommand(ChatNames.User(user)), null, cancel);

    public Task<RoomReply> LeaveAsync(string room, string user, CancellationToken cancel = default) => CallAsync(room, new LeaveCommand(ChatNames.User(user)), null, cancel);

    public Task<RoomReply> SayAsync(string room, string user, string text, Guid? once = null, CancellationToken cancel = default) =>
        CallAsync(room, new SayCommand(ChatNames.User(user), ChatNames.Text(text)), once, cancel);

    public Task<RoomReply> DoAsync(string room, string user, RoomAct act, string? whom = null, string text = "", bool isAdmin = false, CancellationToken cancel = default)
    {
        if (!Enum.IsDefined(act)) throw new ArgumentOutOfRangeException(nameof(act), act, "There is no such act.");
        if (act is RoomAct.Title or RoomAct.Topic or RoomAct.Close or RoomAct.Open != whom is null) throw new ArgumentException($"{act} {(whom is null ? "is done to somebody; name him" : "concerns the room; name nobody")}.", nameof(whom));
        return CallAsync(room, new ManageCommand(ChatNames.User(user), act, whom is null ? "" : ChatNames.User(whom), ChatNames.Line(text)) { IsAdmin = isAdmin }, null, cancel);
    }

    public Task<RoomReply> EditAsync(string room, string user, long seq, string text, CancellationToken cancel = default) =>
        CallAsync(room, new EditCommand(ChatNames.User(user), seq, ChatNames.Text(text)), null, cancel);

    public Task<RoomReply> DeleteAsync(string room, string user, long seq, CancellationToken cancel = default) => CallAsync(room, new DeleteCommand(ChatNames.User(user), seq), null, cancel);

    public Task<RoomReply> ReactAsync(string room, string user, long seq, string emoji, bool isOff = false, CancellationToken cancel = default) => ChatNames.IsEmoji(emoji)
        ? CallAsync(room, new ReactCommand(ChatNames.User(user), seq, emoji, isOff), null, cancel)
        : throw new ArgumentException($"'{emoji}' is no emoji of 1 to {ChatNames.EmojiMax} UTF-16 code units.", nameof(emoji));

    public async Task<IReadOnlyList<OwnRoom>> RoomsOfAsync(string user, CancellationToken cancel = default) =>
        [.. (await RoomCalls.Told(host.RoomsOfAsync(ChatNames.User(user)), isQuestion: true, cancel).ConfigureAwait(false) ?? throw StoreAway())
            .Where(r => RoomKey.KindOf(r.Room) != RoomKind.Conference)];

    public async Task<IReadOnlyList<FoundMessage>> SearchAsync(string user, string text, int limit = 20, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(text.Length, RoomSearch.TextCharactersMax, nameof(text));
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 100);
        return [.. (await RoomCalls.Told(host.SearchAsync(ChatNames.User(user), text, limit), isQuestion: true, cancel).ConfigureAwait(false) ?? throw StoreAway())
            .Select(f => new FoundMessage(f.Room, RoomEntry.From(f.Item)))];
    }

    public async Task<IReadOnlyList<string>> MembersAsync(string room, string behind = "", int limit = 100, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(behind);
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 1_000);
        return [.. (await RoomCalls.Told(host.MembersAsync(KeyOf(room), behind, limit), isQuestion: true, cancel).ConfigureAwait(false)
            ?? throw StoreAway()).Select(m => m.User)];
    }

    public async Task ReadUpToAsync(string room, string user, long seq, CancellationToken cancel = default)
    {
        if (!await RoomCalls.Told(host.ReadUpToAsync(KeyOf(room), ChatNames.User(user), seq), isQuestion: true, cancel).ConfigureAwait(false))
            throw StoreAway();
    }

    public async Task<IReadOnlyList<RoomEntry>> HistoryAsync(string room, long after = 0, int limit = 100, CancellationToken cancel = default) =>
        [.. (await _calls.ReadAsync(KeyOf(room), after, limit, cancel).ConfigureAwait(false)).Select(RoomEntry.From)];

    public IAsyncEnumerable<RoomEntry> ListenAsync(string room, long? after = null, CancellationToken cancel = default)
    {
        room = KeyOf(room);
        if (after is { } seq) ArgumentOutOfRangeException.ThrowIfNegative(seq, nameof(after));
        return FollowAsync(room, after, cancel);
    }

    public async Task<bool> IsMemberAsync(string room, string user, CancellationToken cancel = default) =>
        (await _calls.StandingAsync(KeyOf(room), ChatNames.User(user), withState: false, cancel).ConfigureAwait(false)).JoinedSeq > 0;

    public void Dispose() => _calls.Dispose();

    private string KeyOf(string room) => room is not null && host.FormerNames.TryGetValue(room, out var now) ? now : ChatNames.Room(room!);

    private Task<RoomReply> CallAsync(string room, RoomCommand command, Guid? once, CancellationToken cancel) => _calls.CallAsync(KeyOf(room), command, once, cancel);

    private async IAsyncEnumerable<RoomEntry> FollowAsync(string room, long? after, [EnumeratorCancellation] CancellationToken cancel)
    {
        await foreach (var item in _calls.FollowAsync(room, after, cancel).ConfigureAwait(false)) yield return RoomEntry.From(item);
    }

    private static ChatRoomException StoreAway() => new("The store does not answer.", mayHaveTakenEffect: false, isTransient: true);
}

using System.Runtime.CompilerServices;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary><see cref="IChatRooms"/> over this node's host.</summary>
internal sealed class ChatRoomClient(IChatHost host, IRoomFiles? files = null, MessageFilters? filters = null) : IChatRooms, IDisposable
{
    private readonly RoomCalls _reads = new(host);

    public TrustedCalls Calls { get; } = new(host, filters);

    public FileCalls Files => new(files ?? throw new NotSupportedException("This node keeps no files."));

    public Task<RoomReply> CreateAsync(string room, string user, string title = "", string topic = "", CancellationToken cancel = default) =>
        CommandAsync(room, new CreateCommand(ChatNames.User(user)) { Title = title, Topic = topic }, cancel);

    public Task<RoomReply> JoinAsync(string room, string user, CancellationToken cancel = default) =>
        CommandAsync(room, new JoinCommand(ChatNames.User(user)), cancel);

    public Task<RoomReply> LeaveAsync(string room, string user, CancellationToken cancel = default) =>
        CommandAsync(room, new LeaveCommand(ChatNames.User(user)), cancel);

    public Task<RoomReply> SayAsync(string room, string user, string text, Guid? once = null, CancellationToken cancel = default) =>
        Calls.CommandAsync(Calls.KeyOf(room), new SayCommand(ChatNames.User(user), text), once, cancel);

    public Task<RoomReply> DoAsync(
        string room, string user, RoomAct act, string? whom = null, string text = "", bool isAdmin = false, CancellationToken cancel = default)
    {
        if (Enum.IsDefined(act) && ManageCommand.ConcernsTheRoom(act) != whom is null)
            throw new ArgumentException($"{act} {(whom is null ? "concerns a user; name one" : "concerns the room; name nobody")}.", nameof(whom));
        var command = new ManageCommand(ChatNames.User(user), act, whom is null ? "" : ChatNames.User(whom), ChatNames.Line(text));
        return CommandAsync(room, command with { IsAdmin = isAdmin }, cancel);
    }

    public Task<RoomReply> EditAsync(string room, string user, long seq, string text, CancellationToken cancel = default) =>
        CommandAsync(room, new EditCommand(ChatNames.User(user), seq, text), cancel);

    public Task<RoomReply> DeleteAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        CommandAsync(room, new DeleteCommand(ChatNames.User(user), seq), cancel);

    public Task<RoomReply> ReactAsync(string room, string user, long seq, string emoji, bool isOff = false, CancellationToken cancel = default) =>
        CommandAsync(room, new ReactCommand(ChatNames.User(user), seq, emoji, isOff), cancel);

    public async Task<IReadOnlyList<OwnRoom>> RoomsOfAsync(string user, CancellationToken cancel = default)
    {
        var rooms = await Calls.SendAsync(ChatNames.User(user), new OwnRoomsRequest(), cancel).ConfigureAwait(false);
        return [.. rooms.Rooms.Where(own => RoomKey.KindOf(own.Room) != RoomKind.Conference)];
    }

    public async Task<IReadOnlyList<FoundMessage>> SearchAsync(string user, string text, int limit = 20, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(text);
        var page = await Calls.SendAsync(ChatNames.User(user), new SearchRequest(null, new MessageQuery(text), limit), cancel).ConfigureAwait(false);
        return [.. page.Found.Select(found => new FoundMessage(found.Room, RoomEntry.From(found.Item)))];
    }

    public async Task<IReadOnlyList<string>> MembersAsync(string room, string behind = "", int limit = 100, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(behind);
        var members = await Calls.SendAsync("", new MembersRequest(Calls.KeyOf(room), behind, limit), cancel).ConfigureAwait(false);
        return [.. members.Select(member => member.User)];
    }

    public async Task ReadUpToAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        await Calls.SendAsync(ChatNames.User(user), new ReadUpToRequest(Calls.KeyOf(room), seq), cancel).ConfigureAwait(false);

    public async Task<IReadOnlyList<RoomEntry>> HistoryAsync(string room, long after = 0, int limit = 100, CancellationToken cancel = default) =>
        [.. (await _reads.ReadAsync(Calls.KeyOf(room), after, limit, cancel).ConfigureAwait(false)).Select(RoomEntry.From)];

    public IAsyncEnumerable<RoomEntry> ListenAsync(string room, long? after = null, CancellationToken cancel = default)
    {
        room = Calls.KeyOf(room);
        if (after is { } seq) ArgumentOutOfRangeException.ThrowIfNegative(seq, nameof(after));
        return FollowAsync(room, after, cancel);
    }

    public async Task<bool> IsMemberAsync(string room, string user, CancellationToken cancel = default) =>
        (await _reads.StandingAsync(Calls.KeyOf(room), ChatNames.User(user), withState: false, cancel).ConfigureAwait(false)).JoinedSeq > 0;

    public void Dispose() => _reads.Dispose();

    private Task<RoomReply> CommandAsync(string room, RoomCommand command, CancellationToken cancel) =>
        Calls.CommandAsync(Calls.KeyOf(room), command, once: null, cancel);

    private async IAsyncEnumerable<RoomEntry> FollowAsync(string room, long? after, [EnumeratorCancellation] CancellationToken cancel)
    {
        await foreach (var item in _reads.FollowAsync(room, after, cancel).ConfigureAwait(false)) yield return RoomEntry.From(item);
    }
}

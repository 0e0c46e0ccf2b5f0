using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;

namespace ActorCluster.Commands;

/// <summary>Reads and writes the rooms' tables directly, without calling a room's actor. Thread-safe.</summary>
/// <remarks>While the database is unavailable, reads return null and writes return false.</remarks>
/// <param name="node">This node's state.</param>
/// <param name="journal">The queries and statements of the rooms' tables.</param>
/// <param name="notifyRoomsChanged">Notifies a user's connections that their room list has changed.</param>
internal sealed class RoomStore(INodeView node, RoomJournal journal, Action<string> notifyRoomsChanged) : IRoomStore
{
    private readonly CallOrder<(string User, string Room)> _hideOrder = new();
    private readonly StoredMemberships _memberships = new(journal.Store);
    private readonly InboxQueries _inbox = new(journal.Store, journal.OldestTicks);
    private readonly DirectoryNames _directoryNames = new(journal.Store, journal.Reader);
    private readonly RoomStarts _starts = new(journal.Store, journal.Reader);
    private volatile ActorSystem? _system;
    private RoomListReader? _lists;

    /// <summary>
    /// The actor system whose journal commits the writes; null while the node is not a cluster member.
    /// </summary>
    public ActorSystem? System
    {
        get => _system;
        set => _system = value;
    }

    public long OldestUnixMs => new DateTimeOffset(journal.OldestTicks(), TimeSpan.Zero).ToUnixTimeMilliseconds();

    public Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit) =>
        ReadAsync(() => journal.ReadAsync(room, after, limit));

    public Task<IReadOnlyList<RoomItem>?> MessagesAsync(string room, long after, long last, int limit, bool newest) =>
        ReadAsync(() => journal.MessagesAsync(room, after, last, limit, newest));

    public Task<IReadOnlyList<RoomItem>?> ReadCurrentAsync(string room, long after, int limit) =>
        ReadAsync(async () =>
        {
            var deleted = await _starts.DeletedSeqAsync(room).ConfigureAwait(false);
            return await journal.ReadAsync(room, Math.Max(after, deleted), limit).ConfigureAwait(false);
        });

    public Task<IReadOnlyList<Draft>?> DraftAsync(string room, long seq, string user) =>
        ReadAsync(() => journal.Drafts.FindAsync(room, seq, user));

    public Task<IReadOnlyList<OwnRoom>?> RoomsOfAsync(string user, ListPart part) =>
        ReadAsync(async () =>
        {
            var rooms = await journal
                .Lists.ListAsync(user, part.Skip, only: part.Room, withLast: part.WithLast)
                .ConfigureAwait(false);
            return await journal.Unread.WithCountsAsync(user, rooms).ConfigureAwait(false);
        });

    public Task<IReadOnlyList<StoredMembership>?> MembershipsAsync(
        string user,
        IReadOnlyList<(string Room, long After)> cursors
    ) => ReadAsync(() => _memberships.ReadAsync(user, cursors));

    public Task<IReadOnlyList<OwnRoom>?> RoomsForClientAsync(string user, ListPart part) =>
        LazyInitializer
            .EnsureInitialized(ref _lists, () => new RoomListReader(RoomsOfAsync, TimeProvider.System))
            .ReadAsync(user, part);

    public Task<MentionPage> MentionsOfAsync(string user, long before, int limit, RoomFilter? allowed) =>
        CallFailedException.OfStoreAsync(async () =>
        {
            var readable = await journal.Lists.ReadableAsync(user, allowed).ConfigureAwait(false);
            return await journal.Mentions.ListAsync(user, readable, before, limit).ConfigureAwait(false);
        });

    public Task<IReadOnlyList<RoomMember>?> MembersAsync(string room, string behind, int limit, bool invited = false) =>
        ReadAsync(() => journal.Lists.MembersAsync(room, behind, limit, invited));

    public Task<IReadOnlyList<string>?> BannedAsync(string room) =>
        ReadAsync(async () =>
        {
            var replay = new RoomReplay(journal.Store, journal.Reader);
            var memory = await replay.LoadAsync(RoomJournal.IdOf(room), new ChatRoom(room)).ConfigureAwait(false);
            return memory.Save(0).Metadata.Banned.ToList();
        });

    public Task<IReadOnlyList<string>?> BlockedByAsync(string user, string other = "") =>
        ReadAsync(() => journal.Conversations.BlockedByAsync(user, other));

    public Task<IReadOnlyList<string>?> BlockedInvitationAsync(string user, string room) =>
        ReadAsync(() => journal.Lists.BlockedInvitations.FindAsync(user, room));

    public Task<IReadOnlyList<string>?> InvitersAsync(string user, string room) =>
        ReadAsync(() => journal.Lists.BlockedInvitations.SendersAsync(user, room));

    public async Task<bool> HideOrShowAsync(string room, RoomCommand command, Task<RoomReply> answer)
    {
        using var turn = _hideOrder.Enter((command.User, room));
        await turn.Ready.ConfigureAwait(false);
        var reply = await answer.ConfigureAwait(false);
        if (reply.Refusal != RoomRefusal.None || reply.Members == 0)
            return true;
        if (command is LeaveCommand leave)
            return await WriteAsync(
                    journal.Conversations.Hide(room, command.User, Math.Min(reply.Head, leave.HidesUpTo))
                )
                .ConfigureAwait(false);

        // The command is a join, which shows the conversation again if the user hid it before the sequence number
        // hiddenBefore. If the user was already a member, the join undoes any hiding.
        //
        // If the join stored an event, this call may be a retry that arrives after the user has hidden the
        // conversation. So it undoes only a hiding from before that event, which an erased user with the same id may
        // have left behind. No such hiding can exist if the join is the conversation's first event.
        var hiddenBefore = reply.Remark == ReplyRemark.AlreadyIn ? long.MaxValue : reply.Seq;
        if (hiddenBefore == 1)
            return command is not JoinCommand { CreatesUnowned: true }
                || await HideFromOtherAsync(room, command.User).ConfigureAwait(false);

        // Browser clients join every room that they list, and few of those are hidden. So read first, which saves most
        // joins a write.
        var hiders = await ReadAsync(() => journal.Conversations.UsersWhoHidAsync(room, hiddenBefore))
            .ConfigureAwait(false);
        if (hiders is null)
            return false;
        if (!hiders.Contains(command.User))
            return true;
        if (!await WriteAsync(journal.Conversations.Show(room, command.User, hiddenBefore)).ConfigureAwait(false))
            return false;
        notifyRoomsChanged(command.User);
        return true;
    }

    public Task<IReadOnlyList<RoomInfo>?> DescribeAsync(string room) =>
        ReadAsync(() => journal.Catalog.FindAsync(room));

    public Task<IReadOnlyList<RoomInfo>?> ListAsync(string after, int limit) =>
        ReadAsync(() => journal.Catalog.ListAsync(after, limit));

    public Task<IReadOnlyList<RoomInfo>?> ListPublicAsync(
        string after,
        int limit,
        Func<RoomInfo, bool>? isWanted = null
    ) => ReadAsync(() => journal.Catalog.ListPublicAsync(after, limit, isWanted));

    public Task<IReadOnlyList<(string User, string Name)>?> DisplayNamesAsync(IReadOnlyCollection<string> users) =>
        ReadAsync(() => journal.Names.ReadAsync(users));

    public Task<IReadOnlyList<(string Former, string User)>?> SuccessorsAsync(IReadOnlyCollection<string> ids) =>
        ReadAsync(() => journal.Names.SuccessorsAsync(ids));

    public Task<IReadOnlyList<OwnRoom>?> WithLastMessagesAsync(IReadOnlyList<OwnRoom> entries) =>
        ReadAsync(() => _inbox.WithLastMessagesAsync(entries));

    public Task<IReadOnlyList<OwnRoom>?> WithVisibleLastAsync(string user, IReadOnlyList<OwnRoom> entries) =>
        entries.Count > 0
            ? ReadAsync(() => journal.Previews.WithVisibleLastAsync(user, entries))
            : Task.FromResult<IReadOnlyList<OwnRoom>?>(entries);

    public Task<IReadOnlyList<ReadReceipt>?> ReceiptsAsync(string room) => ReadAsync(() => _inbox.ReceiptsAsync(room));

    public Task<IReadOnlyList<MessageThread>?> ThreadsAsync(string room, IReadOnlyList<long> seqs, long last) =>
        ReadAsync(() => journal.Threads.ReadAsync(RoomJournal.IdOf(room), seqs, last));

    public Task<bool> SetNotifyAsync(
        string room,
        string user,
        NotifyLevel? level,
        long? mutedUntilUnixMs,
        CommandId id
    ) => WriteAsync([.. journal.Choices.Set(room, user, level, mutedUntilUnixMs, id)], rows: 1);

    public Task<IReadOnlyList<string>?> ClaimsAsync(string user) =>
        ReadAsync(() => journal.Reader.ReadAsync(ClaimTable.Select(journal.Store, user), row => row.GetString(0)));

    public Task<bool> SetClaimsAsync(string user, string data) => WriteAsync(ClaimTable.Set(journal.Store, user, data));

    public Task<IReadOnlyList<string>?> BlockersOfAsync(string user) =>
        ReadAsync(() => journal.Conversations.BlockersOfAsync(user));

    public Task<IReadOnlyList<string>?> RoommatesAsync(string user, IReadOnlyCollection<string> others) =>
        ReadAsync(() => _inbox.RoommatesAsync(user, others));

    public Task<IReadOnlyList<string>?> BearersOfNameAsync(string name) =>
        ReadAsync(() => journal.Names.BearersAsync(name));

    public async Task<IReadOnlyList<string>?> UserIdSourceAsync(string claim)
    {
        var stored = await ReadStoredAsync().ConfigureAwait(false);
        return
            stored is [] && await WriteAsync(UserIdSourceTable.AddIfFirst(journal.Store, claim)).ConfigureAwait(false)
            ? await ReadStoredAsync().ConfigureAwait(false)
            : stored;

        Task<IReadOnlyList<string>?> ReadStoredAsync() =>
            ReadAsync(() => journal.Reader.ReadAsync(UserIdSourceTable.Select(journal.Store), row => row.GetString(0)));
    }

    public Task<bool> SetDisplayNameAsync(string user, string name) => WriteAsync(journal.Names.Set(user, name));

    public async Task<bool> SetDirectoryNamesAsync(
        IReadOnlyDictionary<string, string> names,
        Action<string> onLeftOut
    ) =>
        await ReadAsync(() => _directoryNames.ChangesAsync(names, journal.Bots, onLeftOut)).ConfigureAwait(false)
            is { } changes
        && (changes.Count == 0 || await WriteAsync(changes, names.Count).ConfigureAwait(false));

    public Task<bool> WriteAsync(IReadOnlyList<ReadPositionUpdate> marks) =>
        WriteAsync(journal.Rows.AdvanceReadPositions(marks), marks.Count);

    /// <summary>A page has merely shown a conversation. The other user learns of it with its first message.</summary>
    private async Task<bool> HideFromOtherAsync(string room, string visitor)
    {
        if (RoomKey.UsersOf(room).FirstOrDefault(user => user != visitor) is not { } other)
            return true;
        if (!await WriteAsync(journal.Conversations.Hide(room, other, upTo: 1)).ConfigureAwait(false))
            return false;
        notifyRoomsChanged(other);
        return true;
    }

    private Task<bool> WriteAsync(StoreStatement statement, int rows = 1) => WriteAsync([statement], rows);

    private async Task<bool> WriteAsync(IReadOnlyList<StoreStatement> statements, int rows)
    {
        if (_system is not { } system)
            return false;
        try
        {
            var work = new StatementWork(statements, CancellationToken.None) { ExpectedRows = rows };
            await JournalStore.Of(system).WriteAsync(work).ConfigureAwait(false);
            return true;
        }
        catch (Exception cause) when (IsDatabaseFailure(cause))
        {
            ThrowIfPermanent(cause);
            return false;
        }
    }

    private async Task<IReadOnlyList<T>?> ReadAsync<T>(Func<Task<List<T>>> read)
    {
        try
        {
            return await read().ConfigureAwait(false);
        }
        catch (Exception cause) when (IsDatabaseFailure(cause))
        {
            if (node.NotStarted is { } advice)
                throw new CallFailedException(CallFailure.NotStarted, advice);
            ThrowIfPermanent(cause);
            return null;
        }
    }

    /// <exception cref="CallFailedException">The failure is permanent, so a retry would not help.</exception>
    private static void ThrowIfPermanent(Exception cause)
    {
        if (CallFailedException.OfStore(cause) is { IsRetryable: false } permanent)
            throw permanent;
    }

    private static bool IsDatabaseFailure(Exception cause) => cause is DbException or TimeoutException or IOException;
}

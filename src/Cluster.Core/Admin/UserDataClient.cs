using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using ActorCluster.UserData;
using ActorCluster.Users;

namespace ActorCluster.Admin;

/// <summary><see cref="IUserData"/> over this node, and the same for operators, who are named in the audit log.</summary>
internal sealed class UserDataClient(NodeState node, RoomsFeature rooms, IChatHost host, Audit audit) : IUserData
{
    private const string Application = "the application";
    private static readonly TimeSpan s_lookEvery = TimeSpan.FromMilliseconds(250);

    private readonly ErasureTable _table = new(node.Store);

    public Task ExportAsync(string user, Stream target, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(target);
        return ForProgramsAsync(ExportAsync(Application, ChatNames.User(user), target, cancel));
    }

    public async Task<UserErasure> EraseAsync(string user, CancellationToken cancel = default)
    {
        var (what, act) = Erase(user);
        await ForProgramsAsync(audit.RunAsync(Application, what, act, outcome => outcome)).ConfigureAwait(false);
        while (true)
        {
            await Task.Delay(s_lookEvery, cancel).ConfigureAwait(false);
            var erasure = await FindErasureAsync(user, cancel).ConfigureAwait(false)
                ?? throw new ChatRoomException(
                    "The database has lost the request. Call again.",
                    mayHaveTakenEffect: true,
                    isTransient: true
                );
            if (erasure.IsDone)
                return erasure;
        }
    }

    public Task<UserErasure?> FindErasureAsync(string user, CancellationToken cancel = default)
    {
        user = ChatNames.User(user);
        return ForProgramsAsync(node.AdminLine.ReadAsync(db => _table.FindAsync(db, user))).WaitAsync(cancel);
    }

    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    /// <exception cref="HostException">The same, while it was being read.</exception>
    public Task<Outcome> ExportAsync(string who, string user, Stream target, CancellationToken cancel) =>
        audit.RunAsync(
            who,
            $"export user {ChatNames.User(user)}",
            () => WriteAsync(user, target, cancel),
            outcome => outcome
        );

    /// <summary>Its words for the audit log, and the request, not yet stored.</summary>
    public (string What, Func<Task<Outcome>> Act) Erase(string user) =>
        ($"erase user {ChatNames.User(user)}", async () =>
        {
            await RequireKnownAsync(user, CancellationToken.None).ConfigureAwait(false);
            await node.AdminLine.TransactAsync(db => _table.RequestAsync(db, user)).ConfigureAwait(false);
            return new Outcome(
                true,
                $"The erasure of {user} has begun, and continues on another node if this one fails."
            );
        });

    /// <exception cref="UnknownUserException">Nothing is stored of the id.</exception>
    /// <exception cref="HostException">The database is unavailable.</exception>
    public async Task RequireKnownAsync(string user, CancellationToken cancel)
    {
        var traces = new UserTraces(node.Store, new StoreReader(node.Store, connectionsMax: 1), user);
        var isStored = await HostException
            .OfStoreAsync(() => traces.AnyAsync(cancel))
            .WaitAsync(cancel)
            .ConfigureAwait(false);
        if (isStored || await IsOnlineAsync(user).ConfigureAwait(false))
            return;

        // After a restore, a store can have the files of a user whom the database has never seen.
        throw new UnknownUserException(
            user,
            await rooms.Journal.Files.Contents.Strays.RemainsAsync(cancel).ConfigureAwait(false)
        );
    }

    private async Task<bool> IsOnlineAsync(string user)
    {
        try
        {
            return await host.Presence.PresenceOfAsync([user]).ConfigureAwait(false)
                is [{ IsOnline: true } or { LastSeen: not null }];
        }
        catch (HostException failure) when (failure.Kind == HostFailure.NotHosted)
        {
            return false;
        }
    }

    private async Task<Outcome> WriteAsync(string user, Stream target, CancellationToken cancel)
    {
        await RequireKnownAsync(user, cancel).ConfigureAwait(false);
        try
        {
            await new UserExport(user, rooms.Journal).WriteAsync(target, cancel).ConfigureAwait(false);
            return new Outcome(true, "");
        }
        catch (DbException cause)
        {
            throw HostException.OfStore(cause);
        }
    }

    private static async Task<T> ForProgramsAsync<T>(Task<T> call)
    {
        try
        {
            return await call.ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is StoreUnavailableException or HostException)
        {
            throw RoomCalls.ForPrograms(cause as HostException ?? HostException.OfStore(cause), isQuestion: true);
        }
    }
}

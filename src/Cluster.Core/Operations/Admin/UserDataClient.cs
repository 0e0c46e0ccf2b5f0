using System.Data.Common;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.UserData;
using ActorCluster.Users;

namespace ActorCluster.Admin;

/// <summary>
/// Implements <see cref="IUserData"/> on this node. It also offers export and erasure to operators, whose names are
/// recorded in the audit log.
/// </summary>
internal sealed class UserDataClient(
    NodeState node,
    RoomsFeature rooms,
    IChatHost host,
    Audit audit,
    EntityKindsFeature kinds
) : IUserData
{
    private const string Application = "the application";
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);

    private readonly ErasureTable _table = new(node.Store);

    /// <summary>Returns a valid id. That of an entity's owner may be longer than that of a room's member.</summary>
    /// <exception cref="ArgumentException">No user can have the id.</exception>
    public static string ValidateId(string user) =>
        user is not null && EntityLimits.IsName(user) ? user : ChatNames.ValidateUser(user!);

    public Task ExportAsync(string user, Stream target, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(target);
        return TranslateErrorsAsync(ExportAsync(Application, ValidateId(user), target, cancel));
    }

    /// <summary>Stores and audits the application's request for an erasure, without waiting for the erasure.</summary>
    public Task<Outcome> RequestErasureAsync(string user)
    {
        var (description, run) = PrepareErasure(user);
        return audit.RunAsync(Application, description, run, outcome => outcome);
    }

    public async Task<UserErasure> EraseAsync(string user, CancellationToken cancel = default)
    {
        await TranslateErrorsAsync(RequestErasureAsync(user)).ConfigureAwait(false);
        while (true)
        {
            await Task.Delay(s_pollInterval, cancel).ConfigureAwait(false);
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
        user = ValidateId(user);
        return TranslateErrorsAsync(node.AdminConnection.ReadAsync(db => _table.FindAsync(db, user))).WaitAsync(cancel);
    }

    /// <summary>Exports a user's data, and records the given caller in the audit log.</summary>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    /// <exception cref="CallFailedException">The database became unavailable while the data was read.</exception>
    public Task<Outcome> ExportAsync(string caller, string user, Stream target, CancellationToken cancel) =>
        ExportAsync(caller, user, account: null, target, cancel);

    /// <summary>Exports a user's data with that of their account. A user who has one is never unknown.</summary>
    public Task<Outcome> ExportAsync(
        string caller,
        string user,
        JsonElement? account,
        Stream target,
        CancellationToken cancel
    ) =>
        audit.RunAsync(
            caller,
            $"export user {ValidateId(user)}",
            () => WriteAsync(user, account, target, cancel),
            outcome => outcome
        );

    /// <summary>
    /// Prepares an erasure. Returns its description for the audit log, and a function that stores the request.
    /// </summary>
    public (string Description, Func<Task<Outcome>> Run) PrepareErasure(string user) =>
        ($"erase user {ValidateId(user)}", async () =>
        {
            await RequireKnownAsync(user, CancellationToken.None).ConfigureAwait(false);
            await node.AdminConnection.TransactAsync(db => _table.RequestAsync(db, user)).ConfigureAwait(false);
            return new Outcome(
                true,
                $"The erasure of {user} has begun, and continues on another node if this one fails."
            );
        });

    /// <summary>Checks that the cluster has any data or presence of a user.</summary>
    /// <exception cref="UnknownUserException">Nothing is stored for the id.</exception>
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    public async Task RequireKnownAsync(string user, CancellationToken cancel)
    {
        var traces = new UserTraces(node.Store, new StoreReader(node.Store, connectionsMax: 1), user);
        var isStored = await CallFailedException
            .OfStoreAsync(async () =>
                await traces.AnyAsync(cancel).ConfigureAwait(false)
                || await new UserEntities(kinds, user).MayHaveAnyAsync(cancel).ConfigureAwait(false)
            )
            .WaitAsync(cancel)
            .ConfigureAwait(false);
        if (isStored || await HasPresenceAsync(user).ConfigureAwait(false))
            return;

        // After a database restore, a file store can hold files that the database does not list, and some may be this
        // user's. The exception describes such files.
        throw new UnknownUserException(
            user,
            await rooms.Journal.Files.Contents.Strays.DescribeRemainsAsync(cancel).ConfigureAwait(false)
        );
    }

    private async Task<bool> HasPresenceAsync(string user)
    {
        try
        {
            return await host.Presence.PresenceOfAsync([user]).ConfigureAwait(false)
                is [{ IsOnline: true } or { LastSeen: not null }];
        }
        catch (CallFailedException failure) when (failure.Kind == CallFailure.NotHosted)
        {
            return false;
        }
    }

    private async Task<Outcome> WriteAsync(string user, JsonElement? account, Stream target, CancellationToken cancel)
    {
        if (account is null)
            await RequireKnownAsync(user, cancel).ConfigureAwait(false);
        try
        {
            await new UserExport(user, rooms.Journal, kinds).WriteAsync(target, account, cancel).ConfigureAwait(false);
            return new Outcome(true, "");
        }
        catch (DbException cause)
        {
            throw CallFailedException.OfStore(cause);
        }
    }

    /// <summary>Converts internal failures to the public exception type that applications expect.</summary>
    private static async Task<T> TranslateErrorsAsync<T>(Task<T> call)
    {
        try
        {
            return await call.ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is StoreUnavailableException or CallFailedException)
        {
            throw RoomCalls.ToPublicException(
                cause as CallFailedException ?? CallFailedException.OfStore(cause),
                isQuery: true
            );
        }
    }
}

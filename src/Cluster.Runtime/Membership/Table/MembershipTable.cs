using System.Data.Common;
using ActorCluster.Events;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>
/// The membership table, through which nodes discover each other. It also arbitrates between them: if two nodes try to
/// down each other, the first transaction wins, because a downed node may down no other.
/// </summary>
/// <remarks>
/// <para>
/// Thread-safe. An instance belongs to one incarnation (one run of a node), and runs one call at a time on one
/// connection, each with a timeout. Every call throws <see cref="StoreUnavailableException"/> if the database does not
/// reply; the call may still have taken effect.
/// </para>
/// <para>
/// <see cref="NodeSchema"/> explains the columns, and <see cref="StoredState"/> the states in the SQL: 'Founding' is
/// bootstrapping, 'In' is up, and 'Out' is down.
/// </para>
/// </remarks>
internal abstract class MembershipTable(StoreAddress store) : IAsyncDisposable
{
    /// <summary>
    /// Ended incarnations are kept for operators until this many further membership changes have happened. If a node is
    /// still running when its row is deleted, it concludes from the missing row that it is down.
    /// </summary>
    private const int EndedKept = 100;

    private readonly SemaphoreSlim _oneCall = new(1);
    private StoreSession? _connection;
    private LiveSettings? _cachedSettings;
    private bool _isClosed;

    /// <summary>A value that changes when a standby is promoted; empty if the database does not report one.</summary>
    public string Timeline { get; protected set; } = "";

    protected StoreAddress Store { get; } = store;

    /// <summary>The incarnation that this instance belongs to; null before <see cref="RegisterAsync"/>.</summary>
    protected Incarnation? Self { get; private set; }

    protected string Incarnations => Store.Table("ac_life");

    protected string Cluster => Store.Table("ac_cluster");

    private string Drains => Store.Table("ac_drain");

    public static MembershipTable Create(StoreAddress store, NodeTimes times) =>
        store.IsPostgres ? new PostgresMembershipTable(store, times) : new SqliteMembershipTable(store);

    /// <summary>
    /// Tells a process that is not a node, such as the command-line tool, whether an incarnation holds its lock.
    /// </summary>
    public static Task<bool> IsRunningAsync(StoreSession db, StoreAddress store, long incarnationId) =>
        store.IsPostgres
            ? PostgresMembershipTable.IsLockedAsync(db, incarnationId)
            : Task.FromResult(SqliteMembershipTable.IsLocked(store, incarnationId));

    /// <summary>
    /// Inserts this incarnation's row as starting, and takes the lock that is released when its process ends.
    /// Idempotent.
    /// </summary>
    public Task RegisterAsync(Incarnation self) =>
        CallAsync(async db =>
        {
            Self = self;
            await TakeLockAsync(db).ConfigureAwait(false);
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            await db.RunAsync(
                    $"""
                    DELETE FROM {Incarnations}
                    WHERE state = 'Out' AND place < (SELECT next_place FROM {Cluster}) - {EndedKept}
                    """
                )
                .ConfigureAwait(false);
            await new EventTable(Store, db).TrimAsync().ConfigureAwait(false);
            await db.RunAsync(
                    $"""
                    INSERT INTO {Incarnations}(
                        id, name, address, uid, url, description, roles, zone, capacity,
                        cluster, pulse, state, place, why)
                    VALUES(
                        @id, @name, @address, @uid, @url, @description, @roles, @zone, @capacity,
                        '', 0, 'Starting', 0, '')
                    ON CONFLICT DO NOTHING
                    """,
                    ("id", self.Id),
                    ("name", self.Name),
                    ("address", self.Address),
                    ("uid", self.Uid),
                    ("url", self.Url),
                    ("description", self.Description),
                    ("roles", self.Roles),
                    ("zone", self.Zone),
                    ("capacity", self.Capacity)
                )
                .ConfigureAwait(false);
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        });

    /// <summary>
    /// Deletes this incarnation's row unless it is still starting. The incarnation can then register again, which it
    /// needs to do after it was marked as down, or after its cluster was replaced.
    /// </summary>
    public Task ForgetSelfAsync() =>
        CallAsync(async db =>
        {
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            await db.RunAsync($"DELETE FROM {Incarnations} WHERE id = @id AND state <> 'Starting'", ("id", Self!.Id))
                .ConfigureAwait(false);
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        });

    /// <summary>Writes a heartbeat and reads all rows.</summary>
    public Task<MembershipSnapshot> HeartbeatAsync() =>
        CallAsync(async db =>
        {
            await WriteHeartbeatAsync(db).ConfigureAwait(false);
            return await ReadAsync(db).ConfigureAwait(false);
        });

    public Task<MembershipSnapshot> ReadAsync() => CallAsync(db => ReadAsync(db));

    /// <summary>
    /// Stores the deadline for draining a member; null cancels the drain. Returns false if no other member would be
    /// left to host rooms.
    /// </summary>
    public Task<bool> DrainAsync(long incarnationId, DateTimeOffset? drainBy) =>
        CallAsync(async db =>
        {
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            if (drainBy is not null && !(await ReadAsync(db).ConfigureAwait(false)).HasOtherRoomHost(incarnationId))
                return false;
            await db.RunAsync(
                    $"""
                    DELETE FROM {Drains}
                    WHERE life = @life OR life NOT IN (SELECT id FROM {Incarnations} WHERE state = 'In')
                    """,
                    ("life", incarnationId)
                )
                .ConfigureAwait(false);
            if (drainBy is { } by)
                await db.RunAsync(
                        $"""
                        INSERT INTO {Drains}(life, empty_by)
                        SELECT id, @by FROM {Incarnations} WHERE id = @life AND state = 'In'
                        """,
                        ("by", by.ToUnixTimeMilliseconds()),
                        ("life", incarnationId)
                    )
                    .ConfigureAwait(false);
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        });

    /// <summary>Downs an incarnation, if this one is not down itself and the database confirms the reason.</summary>
    /// <param name="incarnation">Its row, as last read.</param>
    /// <param name="reason">Why it is downed.</param>
    /// <param name="inputs">What this node observed, for the event log.</param>
    /// <returns>True if this call has downed it.</returns>
    public Task<bool> DownAsync(Incarnation incarnation, DownReason reason, string inputs = "") =>
        CallAsync(async db =>
        {
            if (reason == DownReason.Crashed && incarnation.Address != Self!.Address && !MayProveCrashes(db))
                return false;
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            var mustBeUp = reason is DownReason.Partitioned or DownReason.Unresponsive;
            if (!await MayDecideAsync(db, mustBeUp).ConfigureAwait(false))
                return false;
            using var proof =
                reason == DownReason.Crashed ? await ProveCrashAsync(db, incarnation).ConfigureAwait(false) : null;
            if (reason == DownReason.Crashed && proof is null)
                return false;
            // The other node may have written a heartbeat while this transaction waited for the cluster's row.
            if (
                reason is DownReason.Silent or DownReason.Unresponsive
                && (await ReadAsync(db).ConfigureAwait(false)).Find(incarnation.Id)?.Heartbeat != incarnation.Heartbeat
            )
                return false;
            if (!await MarkDownAsync(db, incarnation, reason, inputs).ConfigureAwait(false))
                return false;
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        });

    /// <summary>
    /// Downs the other side of a network partition in one transaction. If nodes were downed one by one, each side could
    /// lose some.
    /// </summary>
    /// <param name="incarnations">Their rows, as last read.</param>
    /// <param name="inputs">What this node observed, for the event log.</param>
    /// <returns>True if this call has downed any of them.</returns>
    public Task<bool> DownPartitionedAsync(IReadOnlyCollection<Incarnation> incarnations, string inputs = "") =>
        CallAsync(async db =>
        {
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            if (!await MayDecideAsync(db, mustBeUp: true).ConfigureAwait(false))
                return false;
            var isAnyDown = false;
            foreach (var incarnation in incarnations)
                isAnyDown |= await MarkDownAsync(db, incarnation, DownReason.Partitioned, inputs).ConfigureAwait(false);
            await transaction.CommitAsync().ConfigureAwait(false);
            return isAnyDown;
        });

    /// <summary>
    /// Bootstraps a new cluster with this incarnation, unless another one is a member or is bootstrapping.
    /// </summary>
    public Task<bool> BootstrapAsync(string cluster, string settings, string secretFingerprint) =>
        CallAsync(async db =>
        {
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            if (!await MayDecideAsync(db, mustBeUp: false).ConfigureAwait(false))
                return false;
            var changedRows = await db.RunAsync(
                    $"""
                    UPDATE {Incarnations} SET state = 'Founding', cluster = @cluster
                    WHERE id = @id AND NOT EXISTS (SELECT 1 FROM {Incarnations} WHERE state IN ('In', 'Founding'))
                    """,
                    ("cluster", cluster),
                    ("id", Self!.Id)
                )
                .ConfigureAwait(false);
            if (changedRows == 0)
                return false;
            await db.RunAsync(
                    $"UPDATE {Cluster} SET id = @cluster, settings = @settings, secret_mark = @mark",
                    ("cluster", cluster),
                    ("settings", settings),
                    ("mark", secretFingerprint)
                )
                .ConfigureAwait(false);
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        });

    /// <summary>
    /// Marks this incarnation as up, after its actor system has become a member. Idempotent. Returns false if it is
    /// down, or its cluster no longer exists.
    /// </summary>
    public Task<bool> MarkUpAsync(string cluster, string secretFingerprint) =>
        CallAsync(async db =>
        {
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            var changedRows = await db.RunAsync(
                    $"""
                    UPDATE {Incarnations}
                    SET state = 'In', cluster = @cluster, place = (SELECT next_place FROM {Cluster})
                    WHERE id = @id AND state IN ('Starting', 'Founding') AND @cluster = (SELECT id FROM {Cluster})
                    """,
                    ("cluster", cluster),
                    ("id", Self!.Id)
                )
                .ConfigureAwait(false);
            if (changedRows == 0)
            {
                // An earlier call may have succeeded although its reply was lost.
                var row = (await ReadAsync(db).ConfigureAwait(false)).Find(Self.Id);
                return row is { State: IncarnationState.Up } && row.Cluster == cluster;
            }
            await db.RunAsync(
                    $"UPDATE {Cluster} SET next_place = next_place + 1, secret_mark = @mark",
                    ("mark", secretFingerprint)
                )
                .ConfigureAwait(false);
            await new EventTable(Store, db)
                .AddAsync(new($"in-{Self.Id}", ClusterEvent.Joined, Self.Name, $"{Self.Name} has joined"))
                .ConfigureAwait(false);
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        });

    /// <summary>
    /// Marks this incarnation as down. This is its last write; if it fails, the others detect the end themselves.
    /// </summary>
    public Task LeaveAsync(string reason) =>
        CallAsync(async db =>
        {
            await using var transaction = await BeginAsync(db).ConfigureAwait(false);
            if (await MayDecideAsync(db, mustBeUp: true).ConfigureAwait(false))
                await new EventTable(Store, db)
                    .AddAsync(new($"out-{Self!.Id}", ClusterEvent.Left, Self.Name, $"{Self.Name} is down: {reason}"))
                    .ConfigureAwait(false);
            var changedRows = await db.RunAsync(
                    $"""
                    UPDATE {Incarnations} SET state = 'Out', why = @why, place = (SELECT next_place FROM {Cluster})
                    WHERE id = @id AND state <> 'Out'
                    """,
                    ("why", reason),
                    ("id", Self!.Id)
                )
                .ConfigureAwait(false);
            if (changedRows > 0)
                await db.RunAsync($"UPDATE {Cluster} SET next_place = next_place + 1").ConfigureAwait(false);
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        });

    /// <summary>Releases the lock, which shows the others that this incarnation has ended.</summary>
    public async ValueTask DisposeAsync()
    {
        await _oneCall.WaitAsync().ConfigureAwait(false);
        _isClosed = true;
        if (_connection is not null)
            await _connection.DisposeAsync().ConfigureAwait(false);
        _connection = null;
        ReleaseLock();
        _oneCall.Release();
        GC.SuppressFinalize(this);
    }

    /// <summary>Called when a new connection has been opened.</summary>
    protected virtual void Opened() { }

    /// <summary>Begins a transaction that locks the cluster's row, so that one node decides at a time.</summary>
    protected abstract Task<StoreTransaction> BeginAsync(StoreSession db);

    /// <summary>Called after each call, when its transaction has ended.</summary>
    protected virtual void EndCall() { }

    /// <summary>Takes the lock of <see cref="Self"/>, or tries to take it back after the connection was lost.</summary>
    protected abstract Task TakeLockAsync(StoreSession db);

    /// <summary>Releases the lock of <see cref="Self"/>.</summary>
    protected abstract void ReleaseLock();

    protected abstract Task WriteHeartbeatAsync(StoreSession db);

    /// <summary>
    /// False while the other nodes may still be retaking their locks after a restart of the database.
    /// </summary>
    protected abstract bool MayProveCrashes(StoreSession db);

    /// <summary>
    /// Takes the lock of another incarnation, which proves that its process has ended; null if the lock is held. Keep
    /// the result until the transaction ends.
    /// </summary>
    protected abstract Task<IDisposable?> ProveCrashAsync(StoreSession db, Incarnation incarnation);

    /// <summary>
    /// Returns an incarnation's heartbeat. A database that does not keep it in the row overrides this.
    /// </summary>
    protected virtual long HeartbeatOf(long incarnationId, long stored) => stored;

    /// <summary>
    /// Marks an incarnation as down, and adds the event for a member. Returns false if its state has changed since it
    /// was read.
    /// </summary>
    private async Task<bool> MarkDownAsync(StoreSession db, Incarnation incarnation, DownReason reason, string inputs)
    {
        var storedReason = $"{DownReasons.ToStoredText(reason)}, says {Self!.Name}";
        var changedRows = await db.RunAsync(
                $"""
                UPDATE {Incarnations} SET state = 'Out', why = @why, place = (SELECT next_place FROM {Cluster})
                WHERE id = @id AND state = @state
                """,
                ("why", storedReason),
                ("id", incarnation.Id),
                ("state", StoredState.Format(incarnation.State))
            )
            .ConfigureAwait(false);
        if (changedRows == 0)
            return false;
        await db.RunAsync($"UPDATE {Cluster} SET next_place = next_place + 1").ConfigureAwait(false);
        if (incarnation.State == IncarnationState.Up)
            await new EventTable(Store, db)
                .AddAsync(
                    new(
                        $"out-{incarnation.Id}",
                        ClusterEvent.Lost,
                        incarnation.Name,
                        $"{incarnation.Name} is lost: {storedReason}"
                    )
                    {
                        Inputs = inputs,
                    }
                )
                .ConfigureAwait(false);
        return true;
    }

    /// <summary>Whether this incarnation may still make decisions, which a downed one must not.</summary>
    private async Task<bool> MayDecideAsync(StoreSession db, bool mustBeUp) =>
        await db.ScalarAsync($"SELECT state FROM {Incarnations} WHERE id = @id", ("id", Self!.Id)).ConfigureAwait(false)
            is string state
        && (mustBeUp ? state == StoredState.Up : state != StoredState.Down);

    private async Task<MembershipSnapshot> ReadAsync(StoreSession db)
    {
        var (snapshot, version) = await ReadIncarnationsAsync(db).ConfigureAwait(false);
        if (_cachedSettings?.Version != version)
            _cachedSettings = await new SettingTable(Store, db).ReadAsync().ConfigureAwait(false);
        var modes = _cachedSettings.Options.Modes;
        var rows = snapshot.Incarnations.Select(row =>
            modes.TryGetValue(row.Name, out var mode) ? row with { Mode = mode } : row
        );
        return snapshot with { Live = _cachedSettings, Incarnations = [.. rows] };
    }

    private async Task<(MembershipSnapshot Snapshot, long SettingsVersion)> ReadIncarnationsAsync(StoreSession db)
    {
        var snapshot = MembershipSnapshot.Empty;
        var version = 0L;
        var incarnations = await db.ReadAsync(
                row =>
                {
                    snapshot = new MembershipSnapshot(row.GetString(0), row.GetString(1), row.GetString(2), []);
                    version = row.GetInt64(18);
                    return row.IsDBNull(3) ? null : IncarnationOf(row);
                },
                $"""
                SELECT c.id, c.settings, c.secret_mark,
                    l.id, l.name, l.address, l.uid, l.url, l.description, l.roles, l.zone, l.capacity,
                    l.cluster, l.pulse, l.state, l.place, l.why, d.empty_by,
                    coalesce((SELECT version FROM {Store.Table(SettingTable.Name)}), 1)
                FROM {Cluster} c
                LEFT JOIN {Incarnations} l ON TRUE
                LEFT JOIN {Drains} d ON d.life = l.id
                ORDER BY l.place, l.id
                """
            )
            .ConfigureAwait(false);
        return (snapshot with { Incarnations = [.. incarnations.OfType<Incarnation>()] }, version);
    }

    private Incarnation IncarnationOf(DbDataReader row) =>
        new()
        {
            Id = row.GetInt64(3),
            Name = row.GetString(4),
            Address = row.GetString(5),
            Uid = row.GetInt32(6),
            Url = row.GetString(7),
            Description = row.GetString(8),
            Roles = row.GetString(9),
            Zone = row.GetString(10),
            Capacity = row.GetDouble(11),
            Cluster = row.GetString(12),
            Heartbeat = HeartbeatOf(row.GetInt64(3), row.GetInt64(13)),
            State = StoredState.Parse(row.GetString(14)),
            Ordinal = row.GetInt64(15),
            DownReason = row.GetString(16),
            DrainBy = row.IsDBNull(17) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(17)),
        };

    private async Task<T> CallAsync<T>(Func<StoreSession, Task<T>> call)
    {
        await _oneCall.WaitAsync().ConfigureAwait(false);
        try
        {
            await Store.BeforeAccess().ConfigureAwait(false);
            // A new connection would retake the lock of an incarnation that has ended.
            ObjectDisposedException.ThrowIf(_isClosed, this);
            if (_connection is null)
            {
                _connection = await Task.Run(() => Store.OpenAsync(SessionKind.Renewals)).ConfigureAwait(false);
                Opened();
                if (Self is not null)
                    await TakeLockAsync(_connection).ConfigureAwait(false);
            }
            return await call(_connection).ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreUnavailableException.IsCause(cause))
        {
            // Closing the connection rolls back an open transaction.
            if (_connection is not null)
                await _connection.DisposeAsync().ConfigureAwait(false);
            _connection = null;
            _cachedSettings = null; // A promoted standby may have other settings under the same version.
            throw new StoreUnavailableException(StoreErrors.DescribeWithCauses(cause), cause);
        }
        finally
        {
            EndCall();
            _oneCall.Release();
        }
    }
}

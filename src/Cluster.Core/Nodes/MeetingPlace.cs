using System.Collections.Immutable;
using System.Data.Common;
using ActorCluster.Downing;
using ActorCluster.Events;
using ActorCluster.Persistence;
using ActorCluster.Settings;

namespace ActorCluster.Nodes;

/// <summary>The store as the place where nodes meet, and as the arbiter between them: the first transaction wins.</summary>
/// <remarks>Thread-safe: one call at a time goes over one connection, which also holds up nobody for longer than a call may take. Belongs to one life.</remarks>
internal abstract class MeetingPlace(StoreAddress store) : IAsyncDisposable
{
    /// <summary>Ended lives that are kept for people to look at. Whoever is not among them reads no row, and knows by that that it is out.</summary>
    private const int EndedKept = 100;
    private const int SecondsMax = 3;

    private readonly SemaphoreSlim _turn = new(1);
    private DbConnection? _connection;
    private LiveSettings? _live;
    private bool _isClosed;

    /// <summary>Changes where a standby has taken the database's place; empty where that cannot be told.</summary>
    public string Timeline { get; protected set; } = "";

    protected StoreAddress Store { get; } = store;

    /// <summary>The life that this belongs to; null before <see cref="RegisterAsync"/>.</summary>
    protected Life? Self { get; private set; }

    protected string Lives => Store.Table("ac_life");

    protected string Cluster => Store.Table("ac_cluster");

    private string Drains => Store.Table("ac_drain");

    public static MeetingPlace At(StoreAddress store, NodeTimes times) => store.IsPostgres ? new PostgresMeetingPlace(store, times) : new SqliteMeetingPlace(store);

    /// <summary>Writes a row for this life, as starting, and takes the lock that ends with its process.</summary>
    /// <exception cref="StoreAwayException">The store did not answer; to be asked again, since the row may be there.</exception>
    public Task RegisterAsync(Life self) => CallAsync(async connection =>
    {
        Self = self;
        await HoldAsync(connection).ConfigureAwait(false);
        await using var transaction = await BeginAsync(connection).ConfigureAwait(false);
        await RunAsync(connection, transaction, $"DELETE FROM {Lives} WHERE state = 'Out' AND place < (SELECT next_place FROM {Cluster}) - {EndedKept}").ConfigureAwait(false);
        await Events(connection, transaction).TrimAsync().ConfigureAwait(false);
        await RunAsync(
            connection, transaction,
            $"""
            INSERT INTO {Lives}(id, name, address, uid, url, description, roles, zone, capacity, cluster, pulse, state, place, why)
            VALUES(@id, @name, @address, @uid, @url, @description, @roles, @zone, @capacity, '', 0, 'Starting', 0, '') ON CONFLICT DO NOTHING
            """,
            ("id", self.Id), ("name", self.Name), ("address", self.Address), ("uid", self.Uid), ("url", self.Url), ("description", self.Description), ("roles", self.Roles), ("zone", self.Zone), ("capacity", self.Capacity)).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return true;
    });

    /// <summary>Raises the pulse and reads all rows.</summary>
    /// <exception cref="StoreAwayException">The store did not answer; the pulse may have been written.</exception>
    public Task<Roster> BeatAsync() => CallAsync(async connection =>
    {
        await PulseAsync(connection).ConfigureAwait(false);
        return await ReadAsync(connection).ConfigureAwait(false);
    });

    /// <exception cref="StoreAwayException">The store did not answer.</exception>
    public Task<Roster> ReadAsync() => CallAsync(connection => ReadAsync(connection));

    /// <summary>Writes down by when a member is to be without rooms; null: it need not be. False: no other would be left that takes them.</summary>
    /// <exception cref="StoreAwayException">The store did not answer; it may be written.</exception>
    public Task<bool> DrainAsync(long life, DateTimeOffset? emptyBy) => CallAsync(async connection =>
    {
        await using var transaction = await BeginAsync(connection).ConfigureAwait(false);
        if (emptyBy is not null && !(await ReadAsync(connection, transaction).ConfigureAwait(false)).HasTakerBeside(life)) return false;
        await RunAsync(connection, transaction, $"DELETE FROM {Drains} WHERE life = @life OR life NOT IN (SELECT id FROM {Lives} WHERE state = 'In')", ("life", life)).ConfigureAwait(false);
        if (emptyBy is { } by) await RunAsync(connection, transaction, $"INSERT INTO {Drains} SELECT id, @by FROM {Lives} WHERE id = @life AND state = 'In'", ("by", by.ToUnixTimeMilliseconds()), ("life", life)).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return true;
    });

    /// <summary>Declares a life out, if this one is not out itself and the reason holds in the store too.</summary>
    /// <param name="life">As it was read last.</param>
    /// <param name="reason">Why.</param>
    /// <param name="inputs">What this life saw, for people.</param>
    /// <returns>True if it is out now by this call.</returns>
    /// <exception cref="StoreAwayException">The store did not answer; the life may be out.</exception>
    public Task<bool> DeclareOutAsync(Life life, OutReason reason, string inputs = "") => CallAsync(async connection =>
    {
        if (reason == OutReason.Dead && life.Address != Self!.Address && !MayProveDeaths(connection)) return false;
        await using var transaction = await BeginAsync(connection).ConfigureAwait(false);
        if (!await IsStillAsync(connection, transaction, reason is OutReason.CutOff or OutReason.Lost).ConfigureAwait(false)) return false;
        using var proof = reason == OutReason.Dead ? await ProveDeathAsync(connection, transaction, life).ConfigureAwait(false) : null;
        if (reason == OutReason.Dead && proof is null) return false;
        // It may have gone on while this one waited for its turn.
        if (reason is OutReason.Silent or OutReason.Lost && (await ReadAsync(connection, transaction).ConfigureAwait(false)).Find(life.Id)?.Pulse != life.Pulse) return false;
        if (!await MarkOutAsync(connection, transaction, life, reason, inputs).ConfigureAwait(false)) return false;
        await transaction.CommitAsync().ConfigureAwait(false);
        return true;
    });

    /// <summary>Declares out all whom this side of a cut does not hear, together: one after the other, each side could lose a part.</summary>
    /// <param name="lives">As they were read last.</param>
    /// <param name="inputs">What this life saw, for people.</param>
    /// <returns>True if any is out now by this call.</returns>
    /// <exception cref="StoreAwayException">The store did not answer; they may be out.</exception>
    public Task<bool> CutOffAsync(IReadOnlyCollection<Life> lives, string inputs = "") => CallAsync(async connection =>
    {
        await using var transaction = await BeginAsync(connection).ConfigureAwait(false);
        if (!await IsStillAsync(connection, transaction, mustBeIn: true).ConfigureAwait(false)) return false;
        var isAnyOut = false;
        foreach (var life in lives) isAnyOut |= await MarkOutAsync(connection, transaction, life, OutReason.CutOff, inputs).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return isAnyOut;
    });

    /// <summary>Makes a new cluster with this life as its founder, if nobody is in one or makes one.</summary>
    /// <exception cref="StoreAwayException">The store did not answer; the next look at the rows tells what came of it.</exception>
    public Task<bool> FoundAsync(string cluster, string settings, string secretMark) => CallAsync(async connection =>
    {
        await using var transaction = await BeginAsync(connection).ConfigureAwait(false);
        if (!await IsStillAsync(connection, transaction, mustBeIn: false).ConfigureAwait(false)) return false;
        if (await RunAsync(connection, transaction, $"UPDATE {Lives} SET state = 'Founding', cluster = @cluster WHERE id = @id AND NOT EXISTS (SELECT 1 FROM {Lives} WHERE state IN ('In', 'Founding'))",
            ("cluster", cluster), ("id", Self!.Id)).ConfigureAwait(false) == 0) return false;
        await RunAsync(connection, transaction, $"UPDATE {Cluster} SET id = @cluster, settings = @settings, secret_mark = @mark", ("cluster", cluster), ("settings", settings), ("mark", secretMark)).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return true;
    });

    /// <summary>This life, whose actor system is a member, becomes one by the store's word; false: it is out, or its cluster is no more.</summary>
    /// <exception cref="StoreAwayException">The store did not answer; asked again, it says the same.</exception>
    public Task<bool> EnterAsync(string cluster, string secretMark) => CallAsync(async connection =>
    {
        await using var transaction = await BeginAsync(connection).ConfigureAwait(false);
        if (await RunAsync(
            connection, transaction,
            $"UPDATE {Lives} SET state = 'In', cluster = @cluster, place = (SELECT next_place FROM {Cluster}) WHERE id = @id AND state IN ('Starting', 'Founding') AND @cluster = (SELECT id FROM {Cluster})",
            ("cluster", cluster), ("id", Self!.Id)).ConfigureAwait(false) == 0)
            return (await ReadAsync(connection, transaction).ConfigureAwait(false)).Find(Self.Id) is { State: LifeState.In } entered && entered.Cluster == cluster;
        await RunAsync(connection, transaction, $"UPDATE {Cluster} SET next_place = next_place + 1, secret_mark = @mark", ("mark", secretMark)).ConfigureAwait(false);
        await Events(connection, transaction).AddAsync(new($"in-{Self.Id}", ClusterEvent.In, Self.Name, $"{Self.Name} is in")).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return true;
    });

    /// <summary>This life has ended. The last that it does in the store.</summary>
    /// <exception cref="StoreAwayException">The store did not answer; others find out by themselves.</exception>
    public Task LeaveAsync(string why) => CallAsync(async connection =>
    {
        await using var transaction = await BeginAsync(connection).ConfigureAwait(false);
        if (await IsStillAsync(connection, transaction, mustBeIn: true).ConfigureAwait(false))
            await Events(connection, transaction).AddAsync(new($"out-{Self!.Id}", ClusterEvent.Out, Self.Name, $"{Self.Name} is out: {why}")).ConfigureAwait(false);
        if (await RunAsync(connection, transaction, $"UPDATE {Lives} SET state = 'Out', why = @why, place = (SELECT next_place FROM {Cluster}) WHERE id = @id AND state <> 'Out'", ("why", why), ("id", Self!.Id)).ConfigureAwait(false) > 0)
            await RunAsync(connection, transaction, $"UPDATE {Cluster} SET next_place = next_place + 1").ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return true;
    });

    /// <summary>Gives up the lock: whoever asks from now on finds that this life has ended.</summary>
    public async ValueTask DisposeAsync()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        _isClosed = true;
        if (_connection is not null) await _connection.DisposeAsync().ConfigureAwait(false);
        _connection = null;
        Release();
        _turn.Release();
        GC.SuppressFinalize(this);
    }

    protected abstract Task<DbConnection> OpenAsync();

    /// <summary>Begins a transaction that holds the cluster's row, so that one decides at a time.</summary>
    protected abstract Task<DbTransaction> BeginAsync(DbConnection connection);

    /// <summary>A call is over, and with it the transaction that it may have begun.</summary>
    protected virtual void EndTurn()
    {
    }

    /// <summary>Takes the lock of <see cref="Self"/>, or tries to take it back after the connection was lost.</summary>
    protected abstract Task HoldAsync(DbConnection connection);

    /// <summary>Gives it back.</summary>
    protected abstract void Release();

    protected abstract Task PulseAsync(DbConnection connection);

    /// <summary>After a restart of the store everybody gets his lock back first.</summary>
    protected abstract bool MayProveDeaths(DbConnection connection);

    /// <summary>Takes the lock of another life, which proves that its process has ended; null if somebody holds it. To be held until the transaction ends.</summary>
    protected abstract Task<IDisposable?> ProveDeathAsync(DbConnection connection, DbTransaction transaction, Life life);

    /// <summary>The pulse of a life, where the store's row does not have it.</summary>
    protected virtual long PulseOf(long life, long stored) => stored;

    protected static async Task<int> RunAsync(DbConnection connection, DbTransaction? transaction, string sql, params (string Name, object Value)[] values)
    {
        await using var command = Command(connection, transaction, sql, values);
        return await command.ExecuteNonQueryAsync().ConfigureAwait(false);
    }

    protected static async Task<object?> AskAsync(DbConnection connection, DbTransaction? transaction, string sql, params (string Name, object Value)[] values)
    {
        await using var command = Command(connection, transaction, sql, values);
        return await command.ExecuteScalarAsync().ConfigureAwait(false);
    }

    private static DbCommand Command(DbConnection connection, DbTransaction? transaction, string sql, (string Name, object Value)[] values)
    {
        var command = connection.CreateCommand();
        (command.CommandText, command.Transaction) = (sql, transaction);
        foreach (var (name, value) in values)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = (name, value);
            command.Parameters.Add(parameter);
        }
        return command;
    }

    /// <summary>False: it is in another state by now.</summary>
    private async Task<bool> MarkOutAsync(DbConnection connection, DbTransaction transaction, Life life, OutReason reason, string inputs)
    {
        var why = $"{OutReasons.Words(reason)}, says {Self!.Name}";
        if (await RunAsync(
            connection, transaction, $"UPDATE {Lives} SET state = 'Out', why = @why, place = (SELECT next_place FROM {Cluster}) WHERE id = @id AND state = @state",
            ("why", why), ("id", life.Id), ("state", life.State.ToString())).ConfigureAwait(false) == 0) return false;
        await RunAsync(connection, transaction, $"UPDATE {Cluster} SET next_place = next_place + 1").ConfigureAwait(false);
        if (life.State == LifeState.In)
            await Events(connection, transaction).AddAsync(new($"out-{life.Id}", ClusterEvent.Lost, life.Name, $"{life.Name} is lost: {why}") { Inputs = inputs }).ConfigureAwait(false);
        return true;
    }

    private EventTable Events(DbConnection connection, DbTransaction transaction) => new(Store, new StoreSession(connection, transaction, SecondsMax));

    /// <summary>Whoever is out decides nothing any more.</summary>
    private async Task<bool> IsStillAsync(DbConnection connection, DbTransaction transaction, bool mustBeIn) =>
        await AskAsync(connection, transaction, $"SELECT state FROM {Lives} WHERE id = @id", ("id", Self!.Id)).ConfigureAwait(false) is string state
        && (mustBeIn ? state == nameof(LifeState.In) : state != nameof(LifeState.Out));

    private async Task<Roster> ReadAsync(DbConnection connection, DbTransaction? transaction = null)
    {
        var (roster, version) = await ReadLivesAsync(connection, transaction).ConfigureAwait(false);
        if (_live?.Version != version) _live = await new SettingTable(Store, new StoreSession(connection, transaction, SecondsMax)).ReadAsync().ConfigureAwait(false);
        return roster with { Live = _live, Lives = [.. roster.Lives.Select(l => _live.Options.Modes.TryGetValue(l.Name, out var mode) ? l with { Mode = mode } : l)] };
    }

    private async Task<(Roster Roster, long SettingsVersion)> ReadLivesAsync(DbConnection connection, DbTransaction? transaction)
    {
        await using var command = Command(connection, transaction, $"""
            SELECT c.id, c.settings, c.secret_mark, l.id, l.name, l.address, l.uid, l.url, l.description, l.roles, l.zone, l.capacity, l.cluster, l.pulse, l.state, l.place, l.why, d.empty_by,
                coalesce((SELECT version FROM {Store.Table(SettingTable.Name)}), 1)
            FROM {Cluster} c LEFT JOIN {Lives} l ON TRUE LEFT JOIN {Drains} d ON d.life = l.id ORDER BY l.place, l.id
            """, []);
        await using var rows = await command.ExecuteReaderAsync().ConfigureAwait(false);
        var (roster, lives, version) = (Roster.Empty, ImmutableArray.CreateBuilder<Life>(), 0L);
        while (await rows.ReadAsync().ConfigureAwait(false))
        {
            (roster, version) = (new Roster(rows.GetString(0), rows.GetString(1), rows.GetString(2), []), rows.GetInt64(18));
            if (rows.IsDBNull(3)) continue;
            lives.Add(new Life
            {
                Id = rows.GetInt64(3),
                Name = rows.GetString(4),
                Address = rows.GetString(5),
                Uid = rows.GetInt32(6),
                Url = rows.GetString(7),
                Description = rows.GetString(8),
                Roles = rows.GetString(9),
                Zone = rows.GetString(10),
                Capacity = rows.GetDouble(11),
                Cluster = rows.GetString(12),
                Pulse = PulseOf(rows.GetInt64(3), rows.GetInt64(13)),
                State = Enum.Parse<LifeState>(rows.GetString(14)),
                Place = rows.GetInt64(15),
                Why = rows.GetString(16),
                EmptyBy = rows.IsDBNull(17) ? null : DateTimeOffset.FromUnixTimeMilliseconds(rows.GetInt64(17)),
            });
        }
        return (roster with { Lives = lives.ToImmutable() }, version);
    }

    private async Task<T> CallAsync<T>(Func<DbConnection, Task<T>> call)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            await Store.Reach().ConfigureAwait(false);
            ObjectDisposedException.ThrowIf(_isClosed, this); // Opened again, it would take back the lock of a life that has ended.
            if (_connection is null)
            {
                _connection = await OpenAsync().ConfigureAwait(false);
                if (Self is not null) await HoldAsync(_connection).ConfigureAwait(false);
            }
            return await call(_connection).ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreAwayException.IsCause(cause))
        {
            if (_connection is not null) await _connection.DisposeAsync().ConfigureAwait(false); // Whatever it was in the middle of is undone.
            (_connection, _live) = (null, null); // A standby may have other settings under the same version.
            throw new StoreAwayException(cause.Message, cause);
        }
        finally
        {
            EndTurn();
            _turn.Release();
        }
    }
}

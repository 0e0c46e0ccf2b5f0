using System.Data.Common;
using ActorCluster.Storage;
using Npgsql;
using NpgsqlTypes;

namespace ActorCluster.Persistence;

/// <summary>
/// One of the connections of <see cref="PostgresWriter"/>. It reconnects after a failure. Calls must not overlap.
/// </summary>
internal sealed class PostgresLane : IAsyncDisposable
{
    /// <summary>How often an insert is tried if it fails because the journal's sequence lags behind its rows.</summary>
    private const int AttemptsMax = 3;

    /// <summary>
    /// The types of the insert's parameters <c>$1</c> to <c>$8</c>, whose values <see cref="Fill"/> sets.
    /// </summary>
    private static readonly NpgsqlDbType[] s_parameterTypes =
    [
        NpgsqlDbType.Array | NpgsqlDbType.Text,
        NpgsqlDbType.Array | NpgsqlDbType.Bigint,
        NpgsqlDbType.Array | NpgsqlDbType.Bigint,
        NpgsqlDbType.Array | NpgsqlDbType.Integer,
        NpgsqlDbType.Array | NpgsqlDbType.Text,
        NpgsqlDbType.Array | NpgsqlDbType.Bytea,
        NpgsqlDbType.Array | NpgsqlDbType.Text,
        NpgsqlDbType.Array | NpgsqlDbType.Bigint,
    ];

    private readonly StoreAddress _store;
    private readonly JournalSequence _sequence;
    private readonly string _insert;
    private readonly string _insertTagged;
    private readonly string _insertTemporary;
    private PostgresSession? _db;

    /// <summary>The connection on which the journal's sequence was checked, and the insert may be prepared.</summary>
    private DbConnection? _known;
    private NpgsqlBatch? _prepared;

    /// <summary>The transaction that <see cref="BeginAsync"/> has left open.</summary>
    private StoreTransaction? _begun;

    public PostgresLane(StoreAddress store)
    {
        _store = store;
        _sequence = new JournalSequence(store);
        var table = store.Table(JournalSchema.Journal);
        _insert = $"{InsertSql(table, "", "")} RETURNING {_sequence.Guard}";
        _insertTemporary = InsertSql(table, ", ordering", $", {TemporaryRows.PostgresPosition}");
        _insertTagged = $"""
            WITH j AS ({_insert} AS guard, ordering, persistence_id, sequence_number),
            t AS (INSERT INTO {store.Table(JournalSchema.Tags)}(ordering_id, tag, persistence_id, sequence_nr)
                SELECT ordering, tag, persistence_id, sequence_number
                FROM j JOIN unnest($9, $10, $11) t(id, seq, tag) ON id = persistence_id AND seq = sequence_number
                ON CONFLICT DO NOTHING)
            SELECT count(*) FROM j
            """;
    }

    /// <summary>
    /// Inserts events in one commit. Returns false, with nothing written, if any of them does not continue its actor's
    /// journal. Temporary rows must not be mixed with others.
    /// </summary>
    public async Task<bool> TryInsertAsync(List<EventsWork> writes)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await TryInsertAsync(await SessionAsync().ConfigureAwait(false), writes).ConfigureAwait(false);
            }
            catch (PostgresException error)
                when (attempt < AttemptsMax && (JournalSequence.IsGuardError(error) || IsDuplicateInJournal(error)))
            {
                // The insert got a journal position that is too low, because the sequence lags behind the rows. Close
                // the connection: opening the next one raises the sequence.
                await DisposeAsync().ConfigureAwait(false);
            }
            catch (Exception)
            {
                await DisposeAsync().ConfigureAwait(false);
                throw;
            }
        }
    }

    /// <summary>Runs statements in one commit.</summary>
    public async Task RunAsync(List<StoreStatement> statements)
    {
        try
        {
            var db = await SessionAsync().ConfigureAwait(false);
            await using var transaction = statements.Count > 1 ? await db.BeginAsync().ConfigureAwait(false) : null;
            await db.RunAllAsync(statements).ConfigureAwait(false);
            if (transaction is not null)
                await transaction.CommitAsync().ConfigureAwait(false);
        }
        catch (Exception)
        {
            await DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Runs statements in a transaction that the next insert commits, and that a disposal rolls back.</summary>
    public async Task BeginAsync(IEnumerable<StoreStatement> statements)
    {
        var db = await SessionAsync().ConfigureAwait(false);
        _begun = await db.BeginAsync().ConfigureAwait(false);
        await db.RunAllAsync(statements).ConfigureAwait(false);
    }

    /// <summary>Gives a borrowed connection back until the next call.</summary>
    public ValueTask PauseAsync() => _db is { IsBorrowed: true } ? CloseAsync() : ValueTask.CompletedTask;

    public ValueTask DisposeAsync()
    {
        _known = null;
        return CloseAsync();
    }

    /// <summary>All or nothing: no row is inserted if the preceding event of any actor is missing.</summary>
    /// <remarks><c>OFFSET 0</c> rules out a join, so that one plan suits a journal of any size.</remarks>
    private static string InsertSql(string table, string extraColumn, string extraValue) =>
        $"""
            INSERT INTO {table}(
                persistence_id, sequence_number, created, identifier, manifest, message, deleted{extraColumn})
            SELECT id, seq, created, serializer, manifest, message, false{extraValue}
            FROM unnest($1, $2, $3, $4, $5, $6) r(id, seq, created, serializer, manifest, message)
            WHERE NOT EXISTS (
                SELECT FROM unnest($7, $8) f(id, seq)
                WHERE NOT EXISTS (
                    SELECT FROM {table} j WHERE j.persistence_id = f.id AND j.sequence_number = f.seq OFFSET 0))
            """;

    /// <summary>Returns an unprepared command with the values of the prepared insert.</summary>
    private static NpgsqlCommand WithText(NpgsqlBatch prepared, string sql)
    {
        var copy = new NpgsqlCommand(sql, prepared.Connection);
        foreach (NpgsqlParameter parameter in prepared.BatchCommands[^1].Parameters)
            copy.Parameters.Add(parameter.Clone());
        return copy;
    }

    private async ValueTask CloseAsync()
    {
        await using var db = _db;
        await using var begun = _begun;
        (_db, _begun) = (null, null);
    }

    private async ValueTask<StoreSession> SessionAsync()
    {
        if (_db is not null && !await _db.CanReuseAsync().ConfigureAwait(false))
            await DisposeAsync().ConfigureAwait(false);
        _db ??= (PostgresSession)await _store.OpenAsync(SessionKind.Writer).ConfigureAwait(false);
        if (_db.Connection == _known)
            return _db;
        _prepared = null;
        await _sequence.CatchUpAsync(_db).ConfigureAwait(false);
        _known = _db.Connection;
        return _db;
    }

    private static bool IsDuplicateInJournal(PostgresException error) =>
        error is { SqlState: PostgresErrorCodes.UniqueViolation, TableName: JournalSchema.Journal };

    private async Task<bool> TryInsertAsync(StoreSession db, List<EventsWork> writes)
    {
        try
        {
            if (_begun is null && writes.TrueForAll(w => w.ExtraStatements.Count == 0))
                return await InsertAsync(db, writes).ConfigureAwait(false);
            await using var transaction = _begun ?? await db.BeginAsync().ConfigureAwait(false);
            _begun = null;
            if (!await InsertAsync(db, writes).ConfigureAwait(false))
                return false;
            var extraStatements = writes.OrderBy(w => w.Id, StringComparer.Ordinal).SelectMany(w => w.ExtraStatements);
            if (!await PostgresExtraStatements.TryRunAsync(db, extraStatements).ConfigureAwait(false))
                return false;
            await transaction.CommitAsync().ConfigureAwait(false);
            return true;
        }
        catch (PostgresException duplicate) when (IsDuplicateInJournal(duplicate))
        {
            // Only a violation of the unique key on persistence id and sequence number means that another actor has
            // written. An administrator may have recreated that key under another name, so check the key's definition
            // instead of its name.
            var key = await db.ScalarAsync(
                    "SELECT pg_get_indexdef(to_regclass(format('%I.%I', @schema, @key)))",
                    ("schema", _store.Schema),
                    ("key", duplicate.ConstraintName)
                )
                .ConfigureAwait(false);
            if (key is string definition && definition.Contains("sequence_number", StringComparison.Ordinal))
                return false;
            throw;
        }
    }

    private async Task<bool> InsertAsync(StoreSession db, List<EventsWork> writes)
    {
        var prepared = _prepared ??= await db.RunWithTimeoutAsync(() => PrepareAsync((NpgsqlConnection)db.Connection))
            .ConfigureAwait(false);
        var rows = writes.Sum(w => w.Entries.Count);
        Fill(prepared.BatchCommands[^1], writes, rows);
        var tags = writes
            .SelectMany(w => w.Entries.SelectMany(e => (e.Tags ?? []).Select(tag => (w.Id, e.Seq, Tag: tag))))
            .ToList();
        if (tags.Count == 0)
        {
            Func<Task<int>> insert = TemporaryRows.Has(writes[0].Id)
                ? WithText(prepared, _insertTemporary).ExecuteNonQueryAsync
                : () => prepared.ExecuteNonQueryAsync();
            return await db.RunWithTimeoutAsync(insert).ConfigureAwait(false) == rows;
        }

        var tagged = WithText(prepared, _insertTagged);
        object[] tagColumns = [tags.ConvertAll(t => t.Id), tags.ConvertAll(t => t.Seq), tags.ConvertAll(t => t.Tag)];
        foreach (var values in tagColumns)
            tagged.Parameters.Add(new NpgsqlParameter { Value = values });
        return (long)(await db.RunWithTimeoutAsync(tagged.ExecuteScalarAsync).ConfigureAwait(false))! == rows;
    }

    private async Task<NpgsqlBatch> PrepareAsync(NpgsqlConnection connection)
    {
        var insert = new NpgsqlBatchCommand(_insert);
        foreach (var type in s_parameterTypes)
            insert.Parameters.Add(new NpgsqlParameter { NpgsqlDbType = type });
        var batch = new NpgsqlBatch(connection)
        {
            BatchCommands = { new(PostgresPlans.OnceByIndex), insert },
            Timeout = 0,
        };
        await batch.PrepareAsync().ConfigureAwait(false);
        return batch;
    }

    private static void Fill(NpgsqlBatchCommand command, List<EventsWork> writes, int count)
    {
        var ids = new string[count];
        var seqs = new long[count];
        var times = new long[count];
        var now = DateTime.UtcNow.Ticks;
        var serializers = new int[count];
        var manifests = new string[count];
        var messages = new byte[count][];
        var index = 0;
        foreach (var write in writes)
        {
            foreach (var entry in write.Entries)
            {
                ids[index] = write.Id;
                seqs[index] = entry.Seq;
                times[index] = entry.Created ?? now;
                serializers[index] = entry.Serializer;
                manifests[index] = entry.Manifest;
                messages[index++] = entry.Message;
            }
        }

        var withPredecessor = writes.FindAll(w => w.PredecessorSeq > 0);
        object[] values =
        [
            ids,
            seqs,
            times,
            serializers,
            manifests,
            messages,
            withPredecessor.Select(w => w.Id).ToArray(),
            withPredecessor.Select(w => w.PredecessorSeq).ToArray(),
        ];
        for (var i = 0; i < values.Length; i++)
            command.Parameters[i].Value = values[i];
    }
}

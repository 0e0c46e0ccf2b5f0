using System.Data.Common;
using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>
/// One loop that inserts rows as a room's into a table of the same shape, so many a commit: one prepared statement a
/// row on SQLite, one of arrays a commit on PostgreSQL.
/// </summary>
/// <remarks>Left out: callers and their answers, rooms, and what tells two owners apart.</remarks>
internal sealed class RawJournal : IDisposable
{
    private readonly StoreAddress _store;
    private readonly DbConnection _db;
    private readonly DbCommand _insert;
    private readonly string[] _ids;
    private readonly long[] _seqs;
    private readonly byte[] _message;
    private long _done;

    /// <param name="store">Gets the tables.</param>
    /// <param name="rooms">How many rooms the rows are of.</param>
    /// <param name="message">Of every row.</param>
    public RawJournal(StoreAddress store, int rooms, byte[] message)
    {
        (_store, _message) = (store, message);
        _db = store.IsPostgres
            ? new NpgsqlConnection(store.ConnectionString)
            : new SqliteConnection(store.ConnectionString);
        _db.Open();
        if (store.IsPostgres)
            Run($"CREATE SCHEMA \"{store.Schema}\"");
        else
            Run("PRAGMA journal_mode=WAL");
        foreach (var statement in JournalSchema.Statements(store))
            Run(statement);
        (_ids, _seqs) = ([.. Enumerable.Range(0, rooms).Select(i => RoomJournal.IdOf($"room-{i}"))], new long[rooms]);
        var columns = "(persistence_id, sequence_number, deleted, created, identifier, manifest, message)";
        _insert = _db.CreateCommand();
        _insert.CommandText = store.IsPostgres
            ? $"INSERT INTO {store.Table(JournalSchema.Journal)}{columns} SELECT id, seq, false, $3, {WireSerializer.Number}, '{RoomWire.Message}', message FROM unnest($1, $2, $4) r(id, seq, message)"
            : $"INSERT INTO {JournalSchema.Journal}{columns} VALUES(@id, @seq, 0, @created, {WireSerializer.Number}, '{RoomWire.Message}', @message)";
    }

    /// <summary>Inserts for a while.</summary>
    public Window Run(int rowsPerCommit, double seconds)
    {
        var (close, started, rows) = (Window.Open(), Stopwatch.GetTimestamp(), 0L);
        while (Stopwatch.GetElapsedTime(started).TotalSeconds < seconds)
        {
            var picked = Enumerable.Range(0, rowsPerCommit).Select(_ => (int)(_done++ % _ids.Length)).ToArray();
            if (_store.IsPostgres)
                CommitArrays(picked);
            else
                CommitRows(picked);
            rows += rowsPerCommit;
        }
        return close(rows);
    }

    public void Dispose() => _db.Dispose();

    private void CommitArrays(int[] picked)
    {
        _insert.Parameters.Clear();
        object[] values =
        [
            picked.Select(p => _ids[p]).ToArray(),
            picked.Select(p => ++_seqs[p]).ToArray(),
            DateTime.UtcNow.Ticks,
            Enumerable.Repeat(_message, picked.Length).ToArray(),
        ];
        foreach (var value in values)
            _insert.Parameters.Add(new NpgsqlParameter { Value = value });
        _insert.ExecuteNonQuery();
    }

    private void CommitRows(int[] picked)
    {
        using var transaction = _db.BeginTransaction();
        _insert.Transaction = transaction;
        foreach (var room in picked)
        {
            if (_insert.Parameters.Count == 0)
                foreach (var name in (string[])["@id", "@seq", "@created", "@message"])
                    _insert.Parameters.Add(new SqliteParameter(name, null));
            object[] values = [_ids[room], ++_seqs[room], DateTime.UtcNow.Ticks, _message];
            for (var i = 0; i < values.Length; i++)
                _insert.Parameters[i].Value = values[i];
            _insert.ExecuteNonQuery();
        }
        transaction.Commit();
    }

    private void Run(string sql)
    {
        using var command = _db.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }
}

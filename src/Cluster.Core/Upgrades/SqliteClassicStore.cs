using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>Accesses the classic engine's tables in SQLite.</summary>
internal sealed class SqliteClassicStore(StoreAddress store, StoreSession db) : ClassicStore(store, db)
{
    /// <summary>The <c>application_id</c> with which the classic engine marks its files: "ACLS" in ASCII.</summary>
    private const long ApplicationId = 0x41434C53;

    public override string CleanUpSql => " PRAGMA application_id = 0; VACUUM;";

    protected override string NowMs => "CAST((julianday('now')-2440587.5)*86400000 AS INTEGER)";

    protected override int KnownVersion => 9;

    protected override string VersionQuery => "PRAGMA user_version";

    public override Task<bool?> HoldsLockAsync(ClassicMember member) => Task.FromResult<bool?>(member.HoldsLock());

    /// <summary>
    /// Runs a checkpoint. All copied rows are in the write-ahead log, and the first chat message would otherwise wait
    /// until they have been moved to the database file.
    /// </summary>
    public override async Task AfterTakeOverAsync()
    {
        await using var command = Db.Connection.CreateCommand();
        command.CommandText = "PRAGMA wal_checkpoint(TRUNCATE)";
        await command.ExecuteNonQueryAsync().ConfigureAwait(false);
    }

    protected override async Task<bool> HasTablesAsync() =>
        await Db.CountAsync("PRAGMA application_id").ConfigureAwait(false) == ApplicationId;

    protected override object NewId() => Guid.NewGuid().ToByteArray();
}

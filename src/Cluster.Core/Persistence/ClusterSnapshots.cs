using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Snapshot;

namespace ActorCluster.Persistence;

/// <summary>Akka's SQL snapshots, written in the commits of the journal: beside a busy one SQLite would hardly ever let them in.</summary>
internal sealed class ClusterSnapshots : SqlSnapshotStore
{
    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;
    private readonly JournalStore _store = JournalStore.Of(Context.System);
    private readonly string _save;
    private readonly string _replace;

    public ClusterSnapshots(Config config)
        : base(config)
    {
        var (table, journal) = (_store.Address.Table(JournalSchema.Snapshots), _store.Address.Table(JournalSchema.Journal));
        const string columns = "(persistence_id, sequence_number, created, serializer_id, manifest, snapshot)", values = "@id, @seq, @created, @serializer, @manifest, @snapshot";
        const string again = "ON CONFLICT (persistence_id, sequence_number) DO UPDATE SET created = excluded.created, serializer_id = excluded.serializer_id, manifest = excluded.manifest, snapshot = excluded.snapshot";
        _save = $"INSERT INTO {table}{columns} VALUES({values}) {again}";
        // Only of what the journal has, or else an actor that outlived a loss of the store would bring it back. PostgreSQL has two commits under way: the event must stay until this one is through.
        var held = _store.Address.IsPostgres ? " FOR KEY SHARE" : "";
        _replace = $"""
            INSERT INTO {table}{columns} SELECT {values} WHERE EXISTS (SELECT 1 FROM {journal} WHERE persistence_id = @id AND sequence_number = @seq{held}) {again};
            DELETE FROM {table} WHERE persistence_id = @id AND sequence_number < (SELECT max(sequence_number) FROM {table} WHERE persistence_id = @id)
            """;
    }

    /// <remarks>After a save that is not known to have succeeded, Akka has that very snapshot deleted. It may have taken the place of the older one by then, and is sound.</remarks>
    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken) =>
        metadata.Timestamp > DateTime.MinValue ? Task.CompletedTask : base.DeleteAsync(metadata, cancellationToken);

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        var (serializer, manifest, bytes) = StoredBytes.Of(snapshot, _system);
        return _store.WriteAsync(new StatementWork(
            snapshot is IReplacesOlder ? _replace : _save,
            [("id", metadata.PersistenceId), ("seq", metadata.SequenceNr), ("created", metadata.Timestamp.Ticks), ("serializer", serializer), ("manifest", manifest), ("snapshot", bytes)],
            cancellationToken));
    }
}

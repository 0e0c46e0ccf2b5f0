using ActorCluster.Storage;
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
    private readonly SnapshotRows _rows;

    public ClusterSnapshots(Config config)
        : base(config) => _rows = new SnapshotRows(_store.Address);

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        var content = StoredBytes.Of(snapshot, _system);
        return WriteAsync(
            snapshot is IReplacesOlder
                ? _rows.Replace(metadata.PersistenceId, metadata.SequenceNr, metadata.Timestamp, content)
                : _rows.Save(metadata.PersistenceId, metadata.SequenceNr, metadata.Timestamp, content),
            cancellationToken);
    }

    /// <remarks>
    /// After a save that is not known to have succeeded, Akka deletes that very snapshot. A room's may have replaced the older one by then, and is
    /// sound, so it stays.
    /// </remarks>
    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken)
    {
        if (JournalSchema.IsOfARoom(metadata.PersistenceId)) return Task.CompletedTask;
        var atMax = metadata.Timestamp > DateTime.MinValue ? metadata.Timestamp : DateTime.MaxValue;
        return WriteAsync(_rows.Delete(metadata.PersistenceId, metadata.SequenceNr, metadata.SequenceNr, DateTime.MinValue, atMax), cancellationToken);
    }

    protected override Task DeleteAsync(string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) => WriteAsync(
        _rows.Delete(persistenceId, criteria.MinSequenceNr, criteria.MaxSequenceNr, criteria.MinTimestamp ?? DateTime.MinValue, criteria.MaxTimeStamp),
        cancellationToken);

    private Task WriteAsync(StoreStatement[] statements, CancellationToken cancel) => _store.WriteAsync(new StatementWork(statements, cancel));
}

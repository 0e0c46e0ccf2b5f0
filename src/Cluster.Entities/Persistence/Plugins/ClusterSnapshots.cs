using ActorCluster.Storage;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Snapshot;

namespace ActorCluster.Persistence;

/// <summary>
/// Akka's SQL snapshot store with batching: loads of many actors share a query, and saves share the journal's commits.
/// </summary>
/// <remarks>
/// While the journal is busy, a separate commit of the snapshot store would hardly ever get SQLite's write lock.
/// </remarks>
internal sealed class ClusterSnapshots : SqlSnapshotStore
{
    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;
    private readonly JournalStore _store = JournalStore.Of(Context.System);
    private readonly SnapshotRows _rows;
    private readonly RecoveryQueries _queries;
    private readonly string? _defaultSerializer;
    private SnapshotMetadata? _failedSave;

    public ClusterSnapshots(Config config)
        : base(config)
    {
        _rows = new SnapshotRows(_store.Address);
        _queries = new RecoveryQueries(_store);
        _defaultSerializer = config.GetString("serializer", null);
    }

    /// <remarks>Like Akka's SQL snapshot store, it ignores the lower bounds of the criteria.</remarks>
    protected override async Task<SelectedSnapshot?> LoadAsync(
        string persistenceId,
        SnapshotSelectionCriteria criteria,
        CancellationToken cancellationToken
    )
    {
        var found = await _queries
            .SnapshotAsync(persistenceId, criteria.MaxSequenceNr, criteria.MaxTimeStamp, cancellationToken)
            .ConfigureAwait(false);
        if (found is not [var row])
            return null;
        var metadata = new SnapshotMetadata(persistenceId, row.Seq, new DateTime(row.Created));
        return new SelectedSnapshot(metadata, StoredBytes.Read(row, _system, _defaultSerializer));
    }

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        var content = StoredBytes.Of(snapshot, _system, _defaultSerializer);
        return WriteAsync(
            snapshot is IReplacingSnapshot
                ? _rows.Replace(metadata.PersistenceId, metadata.SequenceNr, metadata.Timestamp, content)
                : _rows.Save(metadata.PersistenceId, metadata.SequenceNr, metadata.Timestamp, content),
            cancellationToken
        );
    }

    /// <summary>
    /// Remembers a failed save. Akka calls this method just before it deletes that save's snapshot, so that the
    /// deletion can be recognized and skipped.
    /// </summary>
    protected override bool ReceivePluginInternal(object message)
    {
        if (message is SaveSnapshotFailure failure)
            _failedSave = failure.Metadata;
        return base.ReceivePluginInternal(message);
    }

    /// <remarks>
    /// Akka deletes the snapshot of a failed save, and this method skips that deletion. If the snapshot was committed
    /// after all, it is complete, and may have replaced the older one. If the database is unavailable, the deletion
    /// would fail too, and Akka would log an error for each actor.
    /// </remarks>
    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken)
    {
        if (ReferenceEquals(metadata, Interlocked.Exchange(ref _failedSave, null)))
            return Task.CompletedTask;
        var atMax = metadata.Timestamp > DateTime.MinValue ? metadata.Timestamp : DateTime.MaxValue;
        return WriteAsync(
            _rows.Delete(metadata.PersistenceId, metadata.SequenceNr, metadata.SequenceNr, DateTime.MinValue, atMax),
            cancellationToken
        );
    }

    protected override Task DeleteAsync(
        string persistenceId,
        SnapshotSelectionCriteria criteria,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            _rows.Delete(
                persistenceId,
                criteria.MinSequenceNr,
                criteria.MaxSequenceNr,
                criteria.MinTimestamp ?? DateTime.MinValue,
                criteria.MaxTimeStamp
            ),
            cancellationToken
        );

    private Task WriteAsync(StoreStatement[] statements, CancellationToken cancel) =>
        _store.WriteAsync(new StatementWork(statements, cancel));
}

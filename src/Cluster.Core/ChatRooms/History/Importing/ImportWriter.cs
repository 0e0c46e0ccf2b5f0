using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.History;

/// <summary>Commits the batches of an import through the journal's writer. Not thread-safe.</summary>
/// <remarks>
/// An import writes as another owner of the room would, so it needs no node. The journal's unique key fences it and the
/// room's actor off from each other: whichever is second loads the room again.
/// </remarks>
internal sealed class ImportWriter(HistorySite site, ImportTable imports, ArchiveFolder folder, ImportCommits commits)
{
    private readonly RoomJournal _journal = site.Journal;
    private readonly SnapshotRows _snapshots = new(site.Journal.Store);

    /// <summary>The uploads that are not committed yet, which the next attempt reuses.</summary>
    private readonly Dictionary<ArchiveFile, RoomFile> _uploads = new(ReferenceEqualityComparer.Instance);

    /// <summary>
    /// Returns false, with nothing stored, if the room has other events by now. It also does so if a turn would have to
    /// wait for an upload.
    /// </summary>
    public async Task<bool> TryCommitAsync(
        TargetRoom room,
        ImportBatch batch,
        JournalTurn? turn,
        CancellationToken cancel
    )
    {
        var events = batch.Events;
        List<ArchiveFile> allFiles = [.. events.SelectMany(planned => planned.Files ?? [])];
        if (turn is not null && !allFiles.TrueForAll(_uploads.ContainsKey))
            return false;
        var changed = events
            .Select(one => one.Stored.Event)
            .OfType<ChangedEvent>()
            .Select(one => one.MessageSeq)
            .ToHashSet();
        var messages =
            changed.Count == 0
                ? []
                : (await _journal.ReadBySeqAsync(room.Key, changed).ConfigureAwait(false)).ToDictionary();
        var now = DateTime.UtcNow;
        var atUnixMs = room.Past.AtUnixMs;
        List<JournalEntry> entries = [];
        List<StoreStatement> statements = [];
        foreach (var (seq, planned, files) in events)
        {
            var stored = files is null
                ? planned
                : await WithFilesAsync(room.Key, planned, files, cancel).ConfigureAwait(false);
            if (changed.Contains(seq))
                messages[seq] = stored;
            var message = stored.Event is ChangedEvent change ? Change(messages, change, seq) : null;
            statements.AddRange(_journal.WithRows(room.Key, stored, seq, message).ExtraStatements);

            // The retention assumes that a room's rows have rising times.
            atUnixMs = Math.Max(atUnixMs, stored.AtUnixMs);
            var (serializer, manifest, bytes) = RoomWire.Serialize(stored);
            var created = Math.Min(now.Ticks, DateTimeOffset.FromUnixTimeMilliseconds(atUnixMs).UtcTicks);
            entries.Add(new(seq, serializer, manifest, bytes) { Created = created });
        }

        var snapshot = RoomWire.Serialize(room.Memory.Save(new DateTimeOffset(now).ToUnixTimeMilliseconds()));
        statements.AddRange(_snapshots.Replace(room.Id, room.Memory.Head, now, snapshot));
        statements.Add(imports.Record(room, batch.LastId));
        var work = new EventsWork(room.Id, entries, requiresPredecessor: true, cancel, statements);
        if (!await commits.TryWriteAsync(work, turn).ConfigureAwait(false))
            return false;
        allFiles.ForEach(file => _uploads.Remove(file));
        return true;
    }

    public Task WriteAsync(IReadOnlyList<StoreStatement> statements, CancellationToken cancel) =>
        commits.WriteAsync(new StatementWork(statements, cancel) { ExpectedRows = statements.Count });

    /// <summary>
    /// Applies a change to its message, and returns the message as it was; null if the change does nothing.
    /// </summary>
    private static StoredEvent? Change(Dictionary<long, StoredEvent> messages, ChangedEvent change, long seq)
    {
        if (messages.GetValueOrDefault(change.MessageSeq) is not { Event: SaidEvent message } row)
            return null;

        // The message was imported as ended, and now learns by which event.
        if (change is EditedEvent { EndsStream: true } && !message.IsDeleted)
            row = row with { Event = message = message with { Stream = StreamState.Open } };
        var after = change.Apply(message, seq);
        messages[change.MessageSeq] = row with { Event = after };
        return ReferenceEquals(after, message) ? null : row;
    }

    private async Task<StoredEvent> WithFilesAsync(
        string room,
        StoredEvent stored,
        IReadOnlyList<ArchiveFile> files,
        CancellationToken cancel
    )
    {
        var message = (SaidEvent)stored.Event;
        foreach (var file in files.Where(file => !_uploads.ContainsKey(file)))
        {
            var whole = await UploadAsync(file.Path, file.Name!).ConfigureAwait(false);
            if (file.Thumbnail is { } path && FileType.IsPicture(whole.Type))
            {
                var small = path == file.Path ? whole : await UploadAsync(path, file.Name!).ConfigureAwait(false);
                if (FileType.IsPicture(small.Type))
                    whole = whole with { Thumbnail = new(small.Id, file.Width, file.Height) };
            }
            _uploads[file] = whole;
        }
        return stored with { Event = message with { Files = [.. files.Select(file => _uploads[file])] } };

        async Task<RoomFile> UploadAsync(string path, string name)
        {
            try
            {
                await using var content = folder.Open(path);
                var upload = new FileUpload(room, message.User, name, folder.LengthOf(path) ?? 0);
                return await upload.StoreAsync(_journal.Files, content, cancel).ConfigureAwait(false)
                    ?? throw new HistoryException(
                        $"User {message.User} has {RoomFiles.UnattachedMax} uploads that were never sent. "
                            + "Nodes remove these after a day; run the import again then."
                    );
            }
            catch (Exception cause) when (cause is UploadException || ArchiveFolder.IsReadError(cause))
            {
                cancel.ThrowIfCancellationRequested();
                throw folder
                    .PlaceOf(path)
                    .Error("the file cannot be read whole. Copy it again, and repeat the import.", cause);
            }
        }
    }
}

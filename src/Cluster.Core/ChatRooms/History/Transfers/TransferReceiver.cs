using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.History;

/// <summary>Stores one pass of a transfer. Use an instance once.</summary>
internal sealed class TransferReceiver(HistorySite site, TenantRows tenant, Stream source, CancellationToken cancel)
{
    private readonly RoomFiles _files = site.Journal.Files;

    public async Task ReceiveAsync()
    {
        if (await ObjectionToAsync(await ReadAsync().ConfigureAwait(false)).ConfigureAwait(false) is { } objection)
            throw new HistoryException(objection);
        while (await ReadAsync().ConfigureAwait(false) is not TransferFrame.End and var frame)
        {
            var storing = frame switch
            {
                TransferFrame.Rows rows => StoreAsync(rows),
                TransferFrame.Guests guests => WriteAsync([
                    .. guests.Names.Select(named => site.Journal.Names.Add(named.Key, named.Value)),
                ]),
                TransferFrame.Events events => StoreAsync(events),
                TransferFrame.Erased erased => WriteAsync(
                    new ErasureTable(tenant.Store).MarkErasedElsewhere(erased.User, erased.At)
                ),
                TransferFrame.Beginning beginning => StoreAsync(beginning),
                TransferFrame.Upload upload => StoreAsync(upload),
                _ => throw new InvalidDataException("It begins twice."),
            };
            await storing.ConfigureAwait(false);
        }
    }

    /// <summary>Marks an event, so that feeds skip it. An imported one keeps its mark.</summary>
    private static StoredEvent Marked(CopiedRow row, PendingNotices pending = PendingNotices.None)
    {
        var stored = row.Decode();
        return stored with { Import = ImportMark.AfterTransfer(stored.Import, pending) };
    }

    private Task<TransferFrame> ReadAsync() => TransferFrame.ReadAsync(source, cancel);

    private Task WriteAsync(params IReadOnlyList<StoreStatement> statements) =>
        site.Writer.WriteAsync(new StatementWork(statements, cancel));

    private async Task<string?> ObjectionToAsync(TransferFrame first)
    {
        if (first is not TransferFrame.Start start || start.Prefix != tenant.Prefix)
            return $"This is no transfer of the prefix '{tenant.Prefix}'.";
        if (start.Release != TransferSender.Release)
            return $"The other cluster runs release {start.Release}, and this one {TransferSender.Release}. "
                + "Upgrade the older.";
        if (EventRetention.LongestOf([start.Retention, site.Retention]) != site.Retention)
            return "This cluster's Cluster:Retention is shorter than the other's, so history would be lost.";
        if (start.Bots.Find(bot => !site.Journal.Bots.Has(bot)) is { } missing)
            return $"This cluster lacks the bot '{missing}', which has conversations with the tenant's users.";
        return start.IsFirst && await tenant.RoomsAsync(cancel).ConfigureAwait(false) is [var id, ..]
            ? $"This cluster has rooms with that prefix, such as {id}."
            : null;
    }

    private Task StoreAsync(TransferFrame.Rows rows)
    {
        var (name, column) = TenantRows.Tables.Single(known => known.Table == rows.Table);
        var table = tenant.Store.Table(name);
        var upToLast = rows.Last is null ? "" : $"""AND {column} COLLATE "C" <= @last""";
        return WriteAsync(
            tenant.Statement(
                $"""
                DELETE FROM {table}
                WHERE {TenantRows.Owns(column)} AND {column} COLLATE "C" > @after {upToLast}
                """,
                ("after", rows.After),
                ("last", rows.Last ?? "")
            ),
            new(
                $"INSERT INTO {table} SELECT * FROM json_populate_recordset(NULL::{table}, CAST(@rows AS json))",
                ("rows", rows.Json)
            )
        );
    }

    /// <summary>One statement inserts the events, because the writer keeps no order among several rooms.</summary>
    private async Task StoreAsync(TransferFrame.Events events)
    {
        var (added, marked) = (events.Added, events.Added.ConvertAll(row => Marked(row, events.Pending)));
        var insert = new StoreStatement(
            $"""
            INSERT INTO {tenant.Journal}(persistence_id, sequence_number, deleted, created, identifier, manifest, message)
            SELECT id, seq, deleted, created, identifier, manifest, message
            FROM unnest(@ids, @seqs, @deleted, @created, @identifiers, @manifests, @messages)
                WITH ORDINALITY AS given(id, seq, deleted, created, identifier, manifest, message, place)
            ORDER BY place
            """,
            ("ids", added.Select(row => row.Id).ToArray()),
            ("seqs", added.Select(row => row.Seq).ToArray()),
            ("deleted", added.Select(row => row.IsBlank).ToArray()),
            ("created", added.Select(row => row.Created).ToArray()),
            ("identifiers", added.Select(row => row.Serializer).ToArray()),
            ("manifests", marked.Select(stored => RoomWire.Serialize(stored).Manifest).ToArray()),
            ("messages", marked.Select(stored => RoomWire.Serialize(stored).Bytes).ToArray())
        );
        var deletions = added
            .Zip(marked, (row, stored) =>
                !row.IsBlank && stored.Event is DeletedEvent deleted
                    ? new[] { _files.Delete(RoomJournal.RoomOf(row.Id), deleted.MessageSeq) }
                    : []
            )
            .SelectMany(statements => statements);
        var rewrites = events.Changed.Select(row =>
            site.Journal.Rows.Rewrite(RoomJournal.RoomOf(row.Id), row.Seq, Marked(row))
        );
        await site
            .Writer.WriteAsync(
                new StatementWork([insert, .. rewrites, .. deletions], cancel) { ExpectedRows = added.Count }
            )
            .ConfigureAwait(false);
        _files.NeedsCleanUp |= events.Changed.Count > 0;
    }

    private async Task StoreAsync(TransferFrame.Beginning beginning)
    {
        var snapshots = new SnapshotRows(tenant.Store);
        if (beginning.Snapshot is { } row)
            await WriteAsync([
                    .. snapshots.Delete(row.Id, 0, row.Seq, DateTime.MinValue, DateTime.MaxValue),
                    .. snapshots.Save(
                        row.Id,
                        row.Seq,
                        new(row.Created, DateTimeKind.Utc),
                        (row.Serializer, row.Manifest, row.Bytes)
                    ),
                ])
                .ConfigureAwait(false);
        if (beginning.First > 1)
            await tenant.DeleteEventsAsync(site.Writer, beginning.Id, beginning.First, cancel).ConfigureAwait(false);
    }

    private async Task StoreAsync(TransferFrame.Upload upload)
    {
        var (room, file) = (RoomJournal.RoomOf(upload.Id), upload.File);
        await using var content = new Slice(source, file.Bytes);

        // An earlier pass has brought it if it was not attached then.
        if (await _files.Contents.ExistsAsync(file.Id).ConfigureAwait(false))
            await content.SkipAsync(file.Bytes, cancel).ConfigureAwait(false);
        else if (await _files.BeginAsync(file, room, upload.User).ConfigureAwait(false))
            await _files.WriteAsync(file, new UploadStream(content, file.Bytes), cancel).ConfigureAwait(false);
        else
            throw new HistoryException(
                $"User {upload.User} has {RoomFiles.UnattachedMax} uploads that were never sent. Try again in a day."
            );
        if (upload.Message > 0)
            await WriteAsync(_files.Attach(room, upload.Message, [file])).ConfigureAwait(false);
    }

    /// <summary>The next bytes of a stream, which stays open.</summary>
    private sealed class Slice(Stream whole, long length) : ForwardStream
    {
        private long _left = length;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (_left == 0)
                return 0;
            var read = await whole
                .ReadAsync(buffer[..(int)Math.Min(buffer.Length, _left)], cancellationToken)
                .ConfigureAwait(false);
            _left -= read;
            return read;
        }
    }
}

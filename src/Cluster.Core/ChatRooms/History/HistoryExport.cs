using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.History;

/// <summary>Writes an archive from the database, without loading any room's actor. Use an instance once.</summary>
/// <remarks>
/// It holds no transaction. A message's row may therefore be newer than its room's last exported event; the next export
/// then has the event that changed it.
/// </remarks>
internal sealed class HistoryExport(RoomJournal journal, string folder, HistoryExportOptions options)
{
    private const string Unfinished = ArchiveJson.FileName + ".unfinished";
    private const string FilesFolder = "files";
    private const int RowsPerRead = 500;
    private const int NamedMax = 100_000;

    private readonly HistoryTally _tally = new(options.Progress);
    private readonly RoomReplay _replay = new(journal.Store, new StoreReader(journal.Store, connectionsMax: 1));
    private readonly HashSet<string> _named = new(StringComparer.Ordinal);
    private Stream _lines = Stream.Null;

    public async Task<HistoryReport> RunAsync(CancellationToken cancel)
    {
        var unfinished = Path.Combine(folder, Unfinished);
        if (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any() && !File.Exists(unfinished))
            throw new HistoryException($"{folder} is not empty. Give a new folder.");
        Directory.CreateDirectory(folder);
        await using (_lines = new FileStream(unfinished, FileMode.Create, FileAccess.Write, FileShare.None, 1 << 16))
        {
            Disk.DeleteFolder(Directory.CreateDirectory(Path.Combine(folder, FilesFolder)).FullName);
            Write(new ArchiveMark(ArchiveJson.Version) { Kind = ArchiveJson.Start });
            var after = "";
            while (await journal.Catalog.ListAsync(after, RowsPerRead).ConfigureAwait(false) is [.., var last] rooms)
            {
                foreach (var room in rooms.Where(IsSelected))
                    await WriteAsync(room, cancel).ConfigureAwait(false);
                after = last.Room;
            }
            Write(new ArchiveMark { Kind = ArchiveJson.End });
        }

        Disk.FlushFile(unfinished);
        Disk.Rename(unfinished, Path.Combine(folder, ArchiveJson.FileName));
        return _tally.ToReport();
    }

    private static List<T>? OrNull<T>(IEnumerable<T> items) => items.ToList() is [_, ..] list ? list : null;

    private bool IsSelected(RoomInfo room) =>
        RoomKey
            .NameOf(room.Room)
            .Split(RoomKey.UserSeparator)
            .All(name => name.StartsWith(options.Prefix, StringComparison.Ordinal));

    private void Write<T>(T record)
    {
        _lines.Write(JsonSerializer.SerializeToUtf8Bytes(record, ArchiveJson.Options));
        _lines.WriteByte((byte)'\n');
    }

    private async Task WriteAsync(RoomInfo room, CancellationToken cancel)
    {
        try
        {
            var memory = await _replay
                .LoadAsync(RoomJournal.IdOf(room.Room), new ChatRoom(room.Room))
                .ConfigureAwait(false);
            var state = memory.Save(0);
            if (memory.Head == state.Metadata.DeletedSeq)
                return;
            var reads = await journal.Lists.ReadPositionsAsync(room.Room).ConfigureAwait(false);
            await WriteNamesAsync(state.Members.Select(member => member.User)).ConfigureAwait(false);
            Write(LineOf(room, state, user => Math.Min(reads.GetValueOrDefault(user), memory.Head)));
            _tally.Rooms++;
            await WriteEntriesAsync(room.Room, state.Metadata.DeletedSeq, memory.Head, cancel).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidProtocolBufferException)
        {
            throw new HistoryException(
                $"Room {RoomName.DisplayOf(room.Room)} cannot be read: {cause.Message} Run: actorcluster check",
                cause
            );
        }
    }

    private static ArchiveRoom LineOf(RoomInfo room, RoomSnapshot state, Func<string, long> readOf)
    {
        var kind = RoomKey.KindOf(room.Room);
        return new()
        {
            Kind = ArchiveJson.Room,
            Room = kind == RoomKind.Public ? room.Room : null,
            Private = kind == RoomKind.Private ? RoomKey.NameOf(room.Room) : null,
            Direct = kind == RoomKind.Direct ? RoomKey.UsersOf(room.Room) : null,
            Source = $"{RoomJournal.IdOf(room.Room).Replace(RoomKey.UserSeparator, '/')}@{state.CreatedAt}",
            Title = EntryEvents.OrNull(room.Title),
            Topic = EntryEvents.OrNull(room.Topic),
            Type = EntryEvents.OrNull(room.Type),
            Data = EntryEvents.OrNull(room.DataText),
            Closed = state.Metadata.IsClosed,
            SharedHistory = state.Metadata.SharesHistory,
            Members = OrNull(
                state
                    .Members.OrderBy(member => member.Since)
                    .ThenBy(member => member.User, StringComparer.Ordinal)
                    .Select(member => new ArchiveMember(member.User, member.Role, member.Since, readOf(member.User)))
            ),
            Invited = OrNull(state.Metadata.Invited),
            Banned = OrNull(state.Metadata.Banned),
            Blockers = OrNull(state.Metadata.Blockers),
            Pins = (state.State as PinnedMessages)?.Seqs,
        };
    }

    private async Task WriteEntriesAsync(string room, long after, long head, CancellationToken cancel)
    {
        while (after < head && await journal.ReadAsync(room, after, RowsPerRead).ConfigureAwait(false) is [_, ..] items)
        {
            cancel.ThrowIfCancellationRequested();
            after = items[^1].Seq;
            items.RemoveAll(item => item.Seq > head);
            await WriteNamesAsync(items.Select(item => item.Event.User)).ConfigureAwait(false);
            foreach (var item in items)
            {
                var entry = EntryEvents.ToEntry(item);
                if (item.Event is SaidEvent { Files: [_, ..] files })
                    entry = entry with
                    {
                        Files = OrNull(await CopyAsync(room, item.Seq, files, cancel).ConfigureAwait(false)),
                    };
                if (item.Event is SaidEvent message)
                    _tally.Count(message, entry.Files?.Count ?? 0);
                Write(entry);
            }
            _tally.ReportIfDue();
        }
    }

    private async Task WriteNamesAsync(IEnumerable<string> users)
    {
        if (_named.Count > NamedMax)
            _named.Clear(); // A repeated name does no harm.
        if (users.Where(_named.Add).ToList() is not [_, ..] unnamed)
            return;
        var names = await journal.Names.ReadAsync(unnamed).ConfigureAwait(false);
        foreach (var (user, name) in names.OrderBy(named => named.User, StringComparer.Ordinal))
            Write(new ArchiveUser(user, name) { Kind = ArchiveJson.User });
    }

    /// <summary>The paths do not depend on the files' ids, which an import changes.</summary>
    private async Task<List<ArchiveFile>> CopyAsync(
        string room,
        long seq,
        IReadOnlyList<RoomFile> files,
        CancellationToken cancel
    )
    {
        var ofRoom = $"{FilesFolder}/{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(room)), 0, 12)}";
        Directory.CreateDirectory(Path.Combine(folder, ofRoom));
        List<ArchiveFile> copied = [];
        foreach (var (index, file) in files.Index())
        {
            var path = $"{ofRoom}/{seq}-{index + 1}";
            if (!await TryCopyAsync(room, file.Id, path, cancel).ConfigureAwait(false))
                continue;
            var thumbnail = file.Thumbnail?.Id == file.Id ? path : $"{path}-thumbnail";
            var hasThumbnail =
                file.Thumbnail is { } small
                && (small.Id == file.Id || await TryCopyAsync(room, small.Id, thumbnail, cancel).ConfigureAwait(false));
            copied.Add(
                new(path, file.Name, file.Bytes)
                {
                    Thumbnail = hasThumbnail ? thumbnail : null,
                    Width = file.Thumbnail?.Width ?? 0,
                    Height = file.Thumbnail?.Height ?? 0,
                }
            );
        }
        return copied;
    }

    private async Task<bool> TryCopyAsync(string room, string id, string path, CancellationToken cancel)
    {
        if (await journal.Files.FindAsync(room, id).ConfigureAwait(false) is not var (file, seq))
            return false; // Its message has just been deleted.
        var target = Path.Combine(folder, path);
        try
        {
            await using var content = await journal.Files.OpenAsync(id, 0, file.Bytes, cancel).ConfigureAwait(false);
            if (content is not null)
            {
                await Disk.WriteAsync(target, content, file.Bytes, cancel).ConfigureAwait(false);
                return true;
            }
        }
        catch (DownloadException cause) when (cause.IsDamage)
        {
            Disk.DeleteFile(target);
        }

        _tally.Change(Reason.LostFile, new($"{file.Name} in message {seq} of {RoomName.DisplayOf(room)}"));
        return false;
    }
}

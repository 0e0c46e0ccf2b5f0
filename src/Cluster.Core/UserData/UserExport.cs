using System.Diagnostics;
using System.IO.Compression;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>Writes one user's data as a ZIP file (docs/user-data.md). It is JSON, so no spreadsheet takes a text for a formula.</summary>
internal sealed class UserExport(string user, RoomJournal journal)
{
    /// <summary>
    /// A smaller file is compared before its entry is begun, since that cannot be taken back. For a larger one, the export may be
    /// silent for so long that a proxy ends it, so that is risked only while it has a former copy.
    /// </summary>
    private const long ComparedFirstBytesMax = 16 << 20;

    private static readonly TimeSpan s_silenceMax = TimeSpan.FromSeconds(1);
    private static readonly JsonWriterOptions s_readable = new()
    {
        Indented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly StoreReader _reader = new(journal.Store, connectionsMax: 1);

    /// <summary>The ending of each file that is left out, by its id.</summary>
    private readonly Dictionary<string, string> _missing = [];

    public async Task WriteAsync(Stream target, CancellationToken cancel)
    {
        // Before the first byte, a caller over HTTP can still be told the cause.
        await new FileInventory(journal.Files.Contents).ProbeStoresOfAsync(user).ConfigureAwait(false);

        // Not disposed after a failure: that would finish the file, and a part would look like the whole.
        var zip = new ZipArchive(target, ZipArchiveMode.Create, leaveOpen: true);
        await AddAsync(zip, "profile.json", (json, _) => WriteProfileAsync(json)).ConfigureAwait(false);

        // The files come first, because the messages name each by its path.
        await foreach (var file in journal.Files.OfUserAsync(user).ConfigureAwait(false))
            await AddAsync(zip, file, cancel).ConfigureAwait(false);
        await AddAsync(zip, "messages.json", (json, entry) => WriteMessagesAsync(json, entry, cancel))
            .ConfigureAwait(false);
        await zip.DisposeAsync().ConfigureAwait(false);
    }

    private static async Task AddAsync(ZipArchive zip, string name, Func<Utf8JsonWriter, Stream, Task> write)
    {
        await using var entry = zip.CreateEntry(name).Open();
        await using var json = new Utf8JsonWriter(entry, s_readable);
        await write(json, entry).ConfigureAwait(false);
    }

    private async Task AddAsync(ZipArchive zip, RoomFile file, CancellationToken cancel)
    {
        if (await TryAddAsync(zip, file, cancel).ConfigureAwait(false) is { } ending)
            await zip.CreateEntry(ExportJson.PathOf(file, _missing[file.Id] = ending))
                .Open()
                .DisposeAsync()
                .ConfigureAwait(false);
    }

    /// <summary>Returns the ending of a file that is left out; else null. An entry whose file turns out damaged lacks its end.</summary>
    /// <exception cref="HostException">The database or a whole store has failed.</exception>
    private async Task<string?> TryAddAsync(ZipArchive zip, RoomFile file, CancellationToken cancel)
    {
        var contents = journal.Files.Contents;
        if (await new FileInventory(contents).FindAsync(file.Id).ConfigureAwait(false) is not { } stored)
            return ExportJson.Lost;
        var spares = new SpareCopies(contents);
        var check =
            file.Bytes <= ComparedFirstBytesMax || await spares.HasFormerAsync(stored, cancel).ConfigureAwait(false)
                ? contents.CompareAsync(stored, cancel)
                : contents.CheckAsync(stored, cancel);
        if (await check.ConfigureAwait(false) is not { } problem)
            return await TryCopyAsync().ConfigureAwait(false) ? null : ExportJson.Lost;
        if (await spares.TryReadFormerAsync(stored, CopyAsync, cancel).ConfigureAwait(false))
            return null;
        return stored.IsLoss(problem) && spares.DoubtAbout(stored) is null ? ExportJson.Lost : ExportJson.Unreadable;

        async Task<bool> TryCopyAsync()
        {
            await using var content = await journal
                .Files.OpenAsync(file.Id, 0, file.Bytes, cancel)
                .ConfigureAwait(false);
            try
            {
                if (content is not null)
                    await CopyAsync(content).ConfigureAwait(false);
                return content is not null;
            }
            catch (DownloadException cause)
            {
                return cause.IsDamage ? false : throw new HostException(HostFailure.StoreUnavailable, cause.Message);
            }
        }

        async Task CopyAsync(Stream content)
        {
            await using var entry = zip.CreateEntry(ExportJson.PathOf(file), CompressionLevel.NoCompression).Open();
            await content.CopyToAsync(entry, cancel).ConfigureAwait(false);
        }
    }

    private async Task WriteProfileAsync(Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("user", user);
        if (await journal.Names.OfAsync([user]).ConfigureAwait(false) is [var named])
            json.WriteString("displayName", named.Name);
        if (await new PresenceStore(journal.Store).FindAsync(user).ConfigureAwait(false) is [var status])
        {
            json.WriteString("availability", $"{status.Show}");
            json.WriteString("status", status.Text);
            if (status.SeenUnixMs > 0)
                json.WriteString("lastSeen", DateTimeOffset.FromUnixTimeMilliseconds(status.SeenUnixMs));
        }

        json.WriteStartArray("blocked");
        for (
            var after = "";
            await journal.Conversations.BlockedByAsync(user, after: after).ConfigureAwait(false) is [.., var last] some;
            after = last
        )
            some.ForEach(json.WriteStringValue);
        json.WriteEndArray();
        json.WriteStartArray("rooms");
        for (
            var skip = 0;
            await journal.Lists.OfAsync(user, skip, withHidden: true).ConfigureAwait(false) is { Count: > 0 } rooms;
            skip += rooms.Count
        )
        {
            foreach (var room in rooms)
            {
                json.WriteStartObject();
                ExportJson.WriteRoom(json, room.Room, user);
                json.WriteString("title", room.Title);
                json.WriteString("role", room.Since > 0 ? $"{room.Role}" : "Invited");
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private async Task WriteMessagesAsync(Utf8JsonWriter json, Stream entry, CancellationToken cancel)
    {
        var rows = new UserRows(journal.Store, _reader, user);
        var erasedUpTo = await new ErasureTable(journal.Store).ErasedUpToAsync(_reader, user).ConfigureAwait(false);
        var position = 0L;
        var sinceSent = Stopwatch.StartNew();
        json.WriteStartArray();
        while (await rows.NextAsync(position, journal.OldestTicks()).ConfigureAwait(false) is var (found, reached))
        {
            foreach (var row in found.Where(row => Erased.IsOfPresentOwner(row, user, erasedUpTo)))
                ExportJson.WriteEvent(json, row.Room, row.Stored.ToItem(row.Seq), _missing);

            if (json.BytesPending > 0)
                sinceSent.Restart();
            if (sinceSent.Elapsed > s_silenceMax)
            {
                // JSON ignores a space, and a proxy would end an answer that stays silent.
                await entry.WriteAsync(" "u8.ToArray(), cancel).ConfigureAwait(false);
                sinceSent.Restart();
            }

            await json.FlushAsync(cancel).ConfigureAwait(false);
            cancel.ThrowIfCancellationRequested();
            position = reached;
        }

        json.WriteEndArray();
    }
}

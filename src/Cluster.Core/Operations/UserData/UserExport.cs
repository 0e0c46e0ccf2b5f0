using System.Diagnostics;
using System.IO.Compression;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Presence;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// Writes one user's data as a ZIP file; see docs/user-data.md. The data is JSON instead of CSV, so that no spreadsheet
/// interprets a text as a formula.
/// </summary>
internal sealed class UserExport(string user, RoomJournal journal, EntityKindsFeature kinds)
{
    /// <summary>
    /// A file up to this size is verified before its ZIP entry is started, because a started entry cannot be removed.
    /// Nothing is sent during a verification, so for a larger file a proxy might close the idle response. A larger file
    /// is therefore verified first only if a move between file stores has left a previous copy of it, which could be
    /// exported instead; see <see cref="PreviousCopies"/>.
    /// </summary>
    private const long MaxBytesVerifiedFirst = 16 << 20;

    private static readonly TimeSpan s_keepAliveInterval = TimeSpan.FromSeconds(1);
    private static readonly JsonWriterOptions s_jsonOptions = new()
    {
        Indented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly StoreReader _reader = new(journal.Store, connectionsMax: 1);

    /// <summary>The entry suffix of each file that is left out, by file id.</summary>
    private readonly Dictionary<string, string> _missingSuffixes = [];

    public async Task WriteAsync(Stream target, JsonElement? account, CancellationToken cancel)
    {
        // Probe the stores first: until the first byte is sent, an HTTP caller can still get a proper error response.
        await new FileInventory(journal.Files.Contents).ProbeStoresOfAsync(user).ConfigureAwait(false);
        var entities = new UserEntities(kinds, user);
        var hasEntities = await entities.MayHaveAnyAsync(cancel).ConfigureAwait(false);

        // The archive is not disposed after a failure. That would finish the file, and a partial export would look
        // complete.
        var zip = new ZipArchive(target, ZipArchiveMode.Create, leaveOpen: true);
        if (account is not null)
            await AddAsync(zip, "account.json", (json, _) =>
                {
                    account.Value.WriteTo(json);
                    return Task.CompletedTask;
                })
                .ConfigureAwait(false);
        await AddAsync(zip, "profile.json", (json, _) => WriteProfileAsync(json)).ConfigureAwait(false);

        // The files come first, because the messages refer to each file by its final path.
        await foreach (var file in journal.Files.OfUserAsync(user).ConfigureAwait(false))
            await AddAsync(zip, file, cancel).ConfigureAwait(false);
        await AddAsync(zip, "messages.json", (json, entry) => WriteMessagesAsync(json, entry, cancel))
            .ConfigureAwait(false);
        if (journal.Bots.Ids.Count > 0)
            await AddAsync(zip, "bots.json", (json, _) => WriteBotMessagesAsync(json, cancel)).ConfigureAwait(false);
        var export = new EntityExport(kinds, entities);
        if (hasEntities)
            await AddAsync(zip, "entities.json", (json, _) => export.WriteAsync(json, cancel)).ConfigureAwait(false);
        foreach (var kind in export.FailedKinds.Union(await entities.IncompleteKindsAsync().ConfigureAwait(false)))
            await zip.CreateEntry($"{ExportJson.Entities}{kind}{ExportJson.Incomplete}")
                .Open()
                .DisposeAsync()
                .ConfigureAwait(false);
        await zip.DisposeAsync().ConfigureAwait(false);
    }

    private static async Task AddAsync(ZipArchive zip, string name, Func<Utf8JsonWriter, Stream, Task> write)
    {
        await using var entry = zip.CreateEntry(name).Open();
        await using var json = new Utf8JsonWriter(entry, s_jsonOptions);
        await write(json, entry).ConfigureAwait(false);
    }

    private async Task AddAsync(ZipArchive zip, RoomFile file, CancellationToken cancel)
    {
        if (await TryAddAsync(zip, file, cancel).ConfigureAwait(false) is not { } suffix)
            return;
        _missingSuffixes[file.Id] = suffix;
        await zip.CreateEntry(ExportJson.PathOf(file, suffix)).Open().DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Adds a file's content. Returns null on success, and otherwise the suffix for the entry that marks the file as
    /// missing. If damage is found while copying, the started entry stays truncated.
    /// </summary>
    /// <exception cref="CallFailedException">The database or a whole file store failed.</exception>
    private async Task<string?> TryAddAsync(ZipArchive zip, RoomFile file, CancellationToken cancel)
    {
        var contents = journal.Files.Contents;
        if (await new FileInventory(contents).FindAsync(file.Id).ConfigureAwait(false) is not { } stored)
            return ExportJson.Lost;
        var spares = new PreviousCopies(contents);
        var check =
            file.Bytes <= MaxBytesVerifiedFirst || await spares.HasPreviousAsync(stored, cancel).ConfigureAwait(false)
                ? contents.VerifyAsync(stored, cancel)
                : contents.CheckAsync(stored, cancel);
        if (await check.ConfigureAwait(false) is not { } problem)
            return await TryCopyAsync().ConfigureAwait(false) ? null : ExportJson.Lost;
        if (await spares.TryReadPreviousAsync(stored, CopyAsync, cancel).ConfigureAwait(false))
            return null;
        return problem.IsLoss && spares.DoubtAbout(stored) is null ? ExportJson.Lost : ExportJson.Unreadable;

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
                return cause.IsDamage
                    ? false
                    : throw new CallFailedException(CallFailure.StoreUnavailable, cause.Message);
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
        if (await journal.Names.ReadAsync([user]).ConfigureAwait(false) is [var named])
            json.WriteString("displayName", named.Name);
        if (
            await new DirectoryNames(journal.Store, journal.Reader).ReadAsync(user).ConfigureAwait(false)
            is [_, ..] names
        )
        {
            json.WriteStartArray("directoryNames");
            names.ForEach(json.WriteStringValue);
            json.WriteEndArray();
        }
        if (await new PresenceStore(journal.Store).FindAsync(user).ConfigureAwait(false) is [var status])
        {
            json.WriteString("availability", $"{status.Show}");
            json.WriteString("status", status.Text);
            if (status.SeenUnixMs > 0)
                json.WriteString("lastSeen", DateTimeOffset.FromUnixTimeMilliseconds(status.SeenUnixMs));
        }

        var devices = PushTables.ServicesOf(journal.Store, user);
        if (await _reader.ReadAsync(devices, row => row.GetString(0)).ConfigureAwait(false) is [_, ..] services)
        {
            json.WriteStartArray("pushServices");
            services.ForEach(json.WriteStringValue);
            json.WriteEndArray();
        }

        await ReportTables.ExportAsync(json, journal.Store, _reader, user).ConfigureAwait(false);
        json.WriteStartArray("blocked");
        var after = "";
        while (
            await journal.Conversations.BlockedByAsync(user, after: after).ConfigureAwait(false)
                is [.., var last] blocked
        )
        {
            blocked.ForEach(json.WriteStringValue);
            after = last;
        }

        json.WriteEndArray();
        json.WriteStartArray("rooms");
        for (
            var skip = 0;
            await journal.Lists.ListAsync(user, skip, withHidden: true).ConfigureAwait(false) is { Count: > 0 } rooms;
            skip += rooms.Count
        )
        {
            foreach (var room in rooms.Select(listed => listed.Entry))
            {
                json.WriteStartObject();
                ExportJson.WriteRoom(json, room.Room, user);
                json.WriteString("title", room.Title);
                // Since is the sequence number of the user's join, and 0 if they are only invited.
                json.WriteString("role", room.Since > 0 ? $"{room.Role}" : "Invited");
                if (room.Notify != default)
                    json.WriteString("notify", $"{room.Notify}");
                if (room.MutedUntil is { } until)
                    json.WriteString("mutedUntil", until);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private async Task WriteBotMessagesAsync(Utf8JsonWriter json, CancellationToken cancel)
    {
        json.WriteStartArray();
        await foreach (var (_, item) in new RelatedMessages(journal, user).OfBotsAsync().ConfigureAwait(false))
        {
            json.WriteStartObject();
            json.WriteString("bot", item.Event.User);
            json.WriteNumber("seq", item.Seq);
            json.WriteString("at", DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs));
            item.Event.Describe().Write(json);
            json.WriteEndObject();
            await json.FlushAsync(cancel).ConfigureAwait(false);
        }
        json.WriteEndArray();
    }

    private async Task WriteMessagesAsync(Utf8JsonWriter json, Stream entry, CancellationToken cancel)
    {
        var formerIds = await new FormerIds(journal.Store, _reader).OfAsync(user).ConfigureAwait(false);
        json.WriteStartArray();
        foreach (var id in formerIds.Append(user))
            await WriteEventsAsync(id, json, entry, cancel).ConfigureAwait(false);
        json.WriteEndArray();
    }

    private async Task WriteEventsAsync(string id, Utf8JsonWriter json, Stream entry, CancellationToken cancel)
    {
        var rows = new UserRows(journal.Store, _reader, id);
        var erasedUpTo = await new ErasureTable(journal.Store).ErasedUpToAsync(_reader, id).ConfigureAwait(false);
        var reactions = new ImportedReactions(id);
        var position = 0L;
        var sinceSent = Stopwatch.StartNew();
        while (await rows.NextAsync(position, journal.OldestTicks()).ConfigureAwait(false) is var (found, reached))
        {
            foreach (var row in found.Where(row => ErasureRules.BelongsToCurrentUser(row, id, erasedUpTo)))
                ExportJson.WriteEvent(json, row.Room, row.Stored.ToItem(row.Seq), _missingSuffixes);
            found.ForEach(reactions.Add);
            if (reactions.IsFull)
                WriteReactions();

            if (json.BytesPending > 0)
                sinceSent.Restart();
            if (sinceSent.Elapsed > s_keepAliveInterval)
            {
                // Send a space, which JSON ignores, so that a proxy does not close an idle response.
                await entry.WriteAsync(" "u8.ToArray(), cancel).ConfigureAwait(false);
                sinceSent.Restart();
            }

            await json.FlushAsync(cancel).ConfigureAwait(false);
            cancel.ThrowIfCancellationRequested();
            position = reached;
        }

        WriteReactions();

        void WriteReactions() => reactions.Take().ForEach(one => ExportJson.WriteEvent(json, one.Room, one.Item));
    }
}

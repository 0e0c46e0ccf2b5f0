using System.IO.Compression;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>Writes one user's data as a ZIP file (docs/user-data.md). It is JSON, so no spreadsheet takes a text for a formula.</summary>
internal sealed class UserExport(string user, RoomJournal journal)
{
    private static readonly JsonWriterOptions s_readable = new() { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly StoreReader _reader = new(journal.Store, connectionsMax: 1);

    public async Task WriteAsync(Stream target, CancellationToken cancel)
    {
        // Not disposed after a failure: that would finish the file, and a part would look like the whole.
        var zip = new ZipArchive(target, ZipArchiveMode.Create, leaveOpen: true);
        await AddAsync(zip, "profile.json", WriteProfileAsync).ConfigureAwait(false);
        await AddAsync(zip, "messages.json", json => WriteMessagesAsync(json, cancel)).ConfigureAwait(false);
        for (var after = ""; await journal.Files.OfUserAsync(user, after).ConfigureAwait(false) is { Count: > 0 } files; after = files[^1].Id)
        {
            foreach (var file in files)
            {
                await using var entry = zip.CreateEntry(PathOf(file), CompressionLevel.NoCompression).Open();
                for (var piece = 0; await journal.Files.ReadAsync(file.Id, piece).ConfigureAwait(false) is { } bytes; piece++)
                    await entry.WriteAsync(bytes, cancel).ConfigureAwait(false);
            }
        }

        await zip.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>The name must be one on every system.</summary>
    private static string PathOf(RoomFile file) => $"files/{file.Id}/{string.Concat(file.Name.Select(c => "<>:\"|?*".Contains(c) ? '_' : c))}";

    private static async Task AddAsync(ZipArchive zip, string name, Func<Utf8JsonWriter, Task> write)
    {
        await using var entry = zip.CreateEntry(name).Open();
        await using var json = new Utf8JsonWriter(entry, s_readable);
        await write(json).ConfigureAwait(false);
    }

    private static void WriteTexts(Utf8JsonWriter json, string name, IEnumerable<string> texts)
    {
        json.WriteStartArray(name);
        foreach (var text in texts) json.WriteStringValue(text);
        json.WriteEndArray();
    }

    private void WriteRoom(Utf8JsonWriter json, string room)
    {
        var kind = RoomKey.KindOf(room);
        var field = kind switch { RoomKind.Private => "private", RoomKind.Direct => "direct", RoomKind.Conference => "conference", _ => "room" };
        json.WriteString(field, kind == RoomKind.Direct ? RoomKey.OtherOf(room, user) : RoomKey.NameOf(room));
    }

    private async Task WriteProfileAsync(Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("user", user);
        if (await journal.Names.OfAsync([user]).ConfigureAwait(false) is [var named]) json.WriteString("displayName", named.Name);
        if (await new PresenceStore(journal.Store).FindAsync(user).ConfigureAwait(false) is [var status])
        {
            json.WriteString("availability", $"{status.Show}");
            json.WriteString("status", status.Text);
            if (status.SeenUnixMs > 0) json.WriteString("lastSeen", DateTimeOffset.FromUnixTimeMilliseconds(status.SeenUnixMs));
        }

        json.WriteStartArray("blocked");
        for (var after = ""; await journal.Conversations.BlockedByAsync(user, after: after).ConfigureAwait(false) is [.., var last] some; after = last)
            some.ForEach(json.WriteStringValue);
        json.WriteEndArray();
        json.WriteStartArray("rooms");
        for (var skip = 0; await journal.Lists.OfAsync(user, skip, withHidden: true).ConfigureAwait(false) is { Count: > 0 } rooms; skip += rooms.Count)
        {
            foreach (var room in rooms)
            {
                json.WriteStartObject();
                WriteRoom(json, room.Room);
                json.WriteString("title", room.Title);
                json.WriteString("role", room.Since > 0 ? $"{room.Role}" : "Invited");
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private async Task WriteMessagesAsync(Utf8JsonWriter json, CancellationToken cancel)
    {
        var rows = new UserRows(journal.Store, _reader, user);
        var position = 0L;
        json.WriteStartArray();
        while (await rows.NextAsync(position, journal.OldestTicks()).ConfigureAwait(false) is var (found, reached))
        {
            foreach (var row in found.Where(row => row.Stored.Event.User == user)) WriteEvent(json, row);
            await json.FlushAsync(cancel).ConfigureAwait(false);
            cancel.ThrowIfCancellationRequested();
            position = reached;
        }

        json.WriteEndArray();
    }

    private void WriteEvent(Utf8JsonWriter json, UserRow row)
    {
        var happened = row.Stored.Event;
        var entry = RoomEntry.From(row.Stored.ToItem(row.Seq));
        json.WriteStartObject();
        WriteRoom(json, row.Room);
        json.WriteNumber("seq", row.Seq);
        json.WriteString("at", entry.At);
        json.WriteString("kind", happened.Kind);
        if (entry.Act is { } act) json.WriteString("act", $"{act}");
        if (entry.Whom.Length > 0) json.WriteString("whom", entry.Whom);
        if (happened is CreatedEvent { Title.Length: > 0 } titled) json.WriteString("title", titled.Title);
        if (entry.Of > 0) json.WriteNumber("of", entry.Of);
        if (entry.IsOff) json.WriteBoolean(happened is SaidEvent ? "deleted" : "off", true);
        if ((happened is CreatedEvent created ? created.Topic : entry.Text) is { Length: > 0 } text) json.WriteString("text", text);
        if (entry.Type.Length > 0) json.WriteString("type", entry.Type);
        if (entry.DataText.Length > 0)
        {
            json.WritePropertyName("data");
            json.WriteRawValue(entry.DataText);
        }

        if (happened is SaidEvent { Files.Count: > 0 } said) WriteTexts(json, "files", said.Files.Select(PathOf));
        json.WriteEndObject();
    }
}

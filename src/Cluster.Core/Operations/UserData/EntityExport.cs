using System.Text.Json;
using ActorCluster.Entities;

namespace ActorCluster.UserData;

/// <summary>Writes a user's entities for their export.</summary>
internal sealed class EntityExport(EntityKindsFeature kinds, UserEntities owned)
{
    private const string MissingEvents = "Events are missing. The entity may have been deleted during the export.";

    private readonly StoredEntities _stored = new(kinds.Journal);

    /// <summary>The kinds of the entities that were written with an error.</summary>
    public HashSet<string> FailedKinds { get; } = [];

    public async Task WriteAsync(Utf8JsonWriter json, CancellationToken cancel)
    {
        json.WriteStartArray();
        await foreach (var page in owned.PagesAsync(cancel).ConfigureAwait(false))
        {
            foreach (var (kind, id) in page)
            {
                if (await owned.NewestOwnedEventAsync(kind, id).ConfigureAwait(false) is not { } newest)
                    continue;
                json.WriteStartObject();
                json.WriteString("kind", kind);
                if (await owned.WasKeptAsync($"{kind}/{id}").ConfigureAwait(false))
                    json.WriteString(
                        "withheld",
                        "An erasure of this id has left it, and the id may have another user now."
                    );
                else
                    await WriteEntityAsync(json, kind, id, newest, cancel).ConfigureAwait(false);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
    }

    private static async Task<string?> ErrorOfAsync(Task writing)
    {
        try
        {
            await writing.ConfigureAwait(false);
            return null;
        }
        catch (InvalidDataException cause)
        {
            return cause.Message;
        }
    }

    private async Task WriteEntityAsync(
        Utf8JsonWriter json,
        string kind,
        string id,
        long newest,
        CancellationToken cancel
    )
    {
        json.WriteString("id", id);
        var stateError = await ErrorOfAsync(WriteStateAsync(json, kind, id, newest, cancel)).ConfigureAwait(false);
        var events = _stored.EventsAsync(EntityKind.PersistenceIdAt($"{kind}/{id}"), 0, cancel);
        json.WriteStartArray("events");
        var eventError = await ErrorOfAsync(WriteEventsAsync(json, events, newest, cancel)).ConfigureAwait(false);
        json.WriteEndArray();
        if ((eventError ?? stateError) is not { } error)
            return;
        json.WriteString("error", error);
        FailedKinds.Add(kind);
    }

    private async Task WriteStateAsync(
        Utf8JsonWriter json,
        string kind,
        string id,
        long newest,
        CancellationToken cancel
    )
    {
        var known = kinds.Find(kind)
            ?? throw new InvalidDataException(
                "The node that made this export lacks the kind, and cannot compute the state."
            );
        var memory = await _stored.LoadAsync(known, known.KeyOf(id), newest, cancel).ConfigureAwait(false);
        if (memory.Head < newest)
            throw new InvalidDataException(MissingEvents);
        memory.EndReplay();
        var result = memory.Query(withState: true);
        var state = result.State ?? throw new InvalidDataException(result.Error);
        json.WritePropertyName("state");
        json.WriteRawValue(state, skipInputValidation: true);
    }

    private static async Task WriteEventsAsync(
        Utf8JsonWriter json,
        IAsyncEnumerable<(long Seq, JsonEvent Event)> events,
        long newest,
        CancellationToken cancel
    )
    {
        var written = 0L;
        await foreach (var (seq, stored) in events.TakeWhile(row => row.Seq <= newest).ConfigureAwait(false))
        {
            if (seq != written + 1)
                throw JsonRow.GapError(written, seq);
            written = seq;
            json.WriteStartObject();
            json.WriteNumber("seq", seq);
            json.WriteString("at", DateTimeOffset.FromUnixTimeMilliseconds(stored.AtUnixMs));
            json.WriteString("name", stored.Content.Name);
            JsonRow.WriteData(json, stored.Content);
            json.WriteEndObject();
            if (json.BytesPending > EntityLimits.CommandOrEventBytesMax)
                await json.FlushAsync(cancel).ConfigureAwait(false);
        }

        if (written < newest)
            throw new InvalidDataException(MissingEvents);
    }
}

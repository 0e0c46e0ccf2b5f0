using System.Text.Json;
using ActorCluster.Entities;

namespace ActorCluster.UserData;

/// <summary>Writes a user's entities for their export.</summary>
internal static class EntityExport
{
    public static async Task WriteAsync(
        Utf8JsonWriter json,
        EntityKindsFeature kinds,
        UserEntities owned,
        CancellationToken cancel
    )
    {
        var stored = new StoredEntities(kinds.Journal);
        json.WriteStartArray();
        await foreach (var page in owned.PagesAsync(cancel).ConfigureAwait(false))
        {
            foreach (var (kind, id) in page)
            {
                json.WriteStartObject();
                json.WriteString("kind", kind);
                if (await owned.WasKeptAsync($"{kind}/{id}").ConfigureAwait(false))
                {
                    json.WriteString("withheld", "It was kept when an earlier user of this id was erased.");
                    json.WriteEndObject();
                    continue;
                }

                json.WriteString("id", id);
                if (kinds.Find(kind) is { } known)
                    await WriteStateAsync(json, stored.LoadAsync(known, known.KeyOf(id), cancel)).ConfigureAwait(false);
                else
                    json.WriteString(
                        "error",
                        "The node that made this export lacks the kind, and cannot compute the state."
                    );
                await WriteEventsAsync(
                        json,
                        stored.EventsAsync(EntityKind.PersistenceIdAt($"{kind}/{id}"), 0, cancel),
                        cancel
                    )
                    .ConfigureAwait(false);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
    }

    private static async Task WriteStateAsync(Utf8JsonWriter json, Task<IJsonMemory> loading)
    {
        try
        {
            var result = (await loading.ConfigureAwait(false)).Query(withState: true);
            var state = result.State ?? throw new InvalidDataException(result.Error);
            json.WritePropertyName("state");
            json.WriteRawValue(state, skipInputValidation: true);
        }
        catch (InvalidDataException cause)
        {
            json.WriteString("error", cause.Message);
        }
    }

    private static async Task WriteEventsAsync(
        Utf8JsonWriter json,
        IAsyncEnumerable<(long, JsonEvent)> events,
        CancellationToken cancel
    )
    {
        json.WriteStartArray("events");
        await foreach (var (seq, stored) in events.ConfigureAwait(false))
        {
            json.WriteStartObject();
            json.WriteNumber("seq", seq);
            json.WriteString("at", DateTimeOffset.FromUnixTimeMilliseconds(stored.AtUnixMs));
            json.WriteString("name", stored.Content.Name);
            JsonRow.WriteData(json, stored.Content);
            json.WriteEndObject();
            if (json.BytesPending > EntityLimits.CommandOrEventBytesMax)
                await json.FlushAsync(cancel).ConfigureAwait(false);
        }

        json.WriteEndArray();
    }
}

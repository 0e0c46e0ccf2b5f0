using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>The stored format of the application's events: one JSON object, which docs/entities.md describes.</summary>
/// <remarks>
/// <para>
/// <c>key</c> is 32 hexadecimal digits, a colon and a number. With <c>once</c>, the digits are that key and the number
/// is 1. Otherwise they are a random id of the sending client or server code, and the number counts its commands.
/// <c>fingerprint</c> is a hash of the command's bytes, and <c>meaning</c> one of its values, or of the bytes that a
/// client sent. With <c>key</c>, either identifies a retry. Only a command's last event has these three, and not if a
/// timer or an effect brought the command. A <c>SendAsync</c> without <c>once</c> needs no <c>meaning</c>.
/// </para>
/// <para>
/// <c>notes</c> names the members of enums, the defaults that are not null, and the computed properties, if another
/// build needs them to judge <c>data</c>. <c>copied</c> says that a replay must pass the state through JSON after this
/// event. <c>fired</c> is the time of a timer that has fired but that <c>TimerOf</c> still returns, and <c>rejected</c>
/// a hash of its command if that caused no event. A deleted entity has one row, with the name <c>$delete</c>.
/// </para>
/// <para>A stream fails at a gap or at a row in another format, and a feed handler is stuck there.</para>
/// </remarks>
internal static class JsonRow
{
    public const string Manifest = JournalSchema.EntityEventManifest;

    /// <summary>Allows deeper nesting than the application's serializer is expected to be configured for.</summary>
    public static readonly JsonDocumentOptions ReadOptions = new() { MaxDepth = 1_000 };

    public static byte[] Write(JsonEvent stored)
    {
        var bytes = new ArrayBufferWriter<byte>(stored.Content.Json.Length + 512);
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteString("name", stored.Content.Name);
            json.WriteNumber("at", stored.AtUnixMs);
            if (stored.User is not null)
                json.WriteString("user", stored.User);
            if (stored.Command != default)
            {
                json.WriteString("key", stored.Command.ToString());
                json.WriteNumber("fingerprint", stored.Fingerprint);
            }

            if (stored.Meaning != 0)
                json.WriteNumber("meaning", stored.Meaning);
            if (stored.TimerFired != 0)
                json.WriteNumber("fired", stored.TimerFired);
            if (stored.TimerRejected != 0)
                json.WriteNumber("rejected", stored.TimerRejected);
            if (stored.CopiesState)
                json.WriteBoolean("copied", true);
            WriteData(json, stored.Content);
            json.WriteEndObject();
        }

        return bytes.WrittenSpan.ToArray();
    }

    /// <exception cref="InvalidDataException">The row is damaged, or a newer release wrote it.</exception>
    public static JsonEvent Read(string manifest, byte[] bytes)
    {
        if (manifest != Manifest)
            throw new InvalidDataException($"'{manifest}' was written by a newer release; update this node.");
        try
        {
            using var document = JsonDocument.Parse(bytes, ReadOptions);
            var row = document.RootElement;
            var user = row.TryGetProperty("user", out var named) ? named.GetString() : null;
            return new JsonEvent(ReadContent(row), row.GetProperty("at").GetInt64(), user)
            {
                Command = row.TryGetProperty("key", out var key) ? CommandOf(key.GetString()) : default,
                Fingerprint = row.TryGetProperty("fingerprint", out var fingerprint) ? fingerprint.GetUInt32() : 0,
                Meaning = row.TryGetProperty("meaning", out var meaning) ? meaning.GetUInt32() : 0,
                CopiesState = row.TryGetProperty("copied", out _),
                TimerFired = row.TryGetProperty("fired", out var fired) ? fired.GetInt64() : 0,
                TimerRejected = row.TryGetProperty("rejected", out var rejected) ? rejected.GetUInt32() : 0,
            };
        }
        catch (Exception cause)
            when (cause
                    is JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or FormatException
                        or OverflowException
            )
        {
            throw new InvalidDataException($"The row of an event is damaged: {cause.Message}", cause);
        }
    }

    /// <summary>Like <see cref="Read"/>, but its error names the event.</summary>
    public static JsonEvent ReadAt(long seq, string manifest, byte[] bytes)
    {
        try
        {
            return Read(manifest, bytes);
        }
        catch (InvalidDataException cause)
        {
            throw new InvalidDataException($"{cause.Message} It is event {seq}.", cause);
        }
    }

    public static InvalidDataException GapError(long after, long next) =>
        new($"Event {after + 1} is missing from the journal; the next event is {next}.");

    /// <summary>Writes the members of a command or an event, except for its name.</summary>
    public static void WriteData(Utf8JsonWriter json, NamedJson content, string prefix = "")
    {
        if (content.Notes is { } notes)
        {
            json.WriteStartObject(prefix + "notes");
            foreach (var (place, note) in notes)
                json.WriteString(place, note);
            json.WriteEndObject();
        }

        json.WritePropertyName(prefix + "data");
        json.WriteRawValue(content.Json, skipInputValidation: true);
    }

    public static NamedJson ReadContent(JsonElement row, string prefix = "")
    {
        var name = row.GetProperty(prefix + "name").GetString() ?? throw new FormatException("Its name is null.");
        return new NamedJson(
            name[prefix.Length..],
            JsonMarshal.GetRawUtf8Value(row.GetProperty(prefix + "data")).ToArray()
        )
        {
            Notes = row.TryGetProperty(prefix + "notes", out var notes)
                ? notes
                    .EnumerateObject()
                    .DistinctBy(place => place.Name)
                    .ToDictionary(place => place.Name, place => $"{place.Value}")
                : null,
        };
    }

    private static CommandId CommandOf(string? key) =>
        key?.Split(':') is [var client, var sequence]
            ? new CommandId(
                new ClientId(UInt128.Parse(client, NumberStyles.HexNumber, CultureInfo.InvariantCulture)),
                long.Parse(sequence, CultureInfo.InvariantCulture)
            )
            : throw new FormatException("Its key does not have the form client:number.");
}

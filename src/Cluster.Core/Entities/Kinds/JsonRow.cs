using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>The stored format of the application's events: one JSON object, which docs/entities.md describes.</summary>
internal static class JsonRow
{
    public const string Manifest = "entity.event.v1";

    /// <summary>Allows deeper nesting than the application's serializer is expected to be configured for.</summary>
    private static readonly JsonDocumentOptions s_readOptions = new() { MaxDepth = 1_000 };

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

            if (stored.TimerFired != 0)
                json.WriteNumber("fired", stored.TimerFired);
            json.WritePropertyName("data");
            json.WriteRawValue(stored.Content.Json, skipInputValidation: true);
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
            using var document = JsonDocument.Parse(bytes, s_readOptions);
            var row = document.RootElement;
            var name = row.GetProperty("name").GetString() ?? throw new FormatException("Its name is null.");
            var content = new NamedJson(name, JsonMarshal.GetRawUtf8Value(row.GetProperty("data")).ToArray());
            var user = row.TryGetProperty("user", out var named) ? named.GetString() : null;
            return new JsonEvent(content, row.GetProperty("at").GetInt64(), user)
            {
                Command = row.TryGetProperty("key", out var key) ? CommandOf(key.GetString()) : default,
                Fingerprint = row.TryGetProperty("fingerprint", out var fingerprint) ? fingerprint.GetUInt32() : 0,
                TimerFired = row.TryGetProperty("fired", out var fired) ? fired.GetInt64() : 0,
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

    private static CommandId CommandOf(string? key) =>
        key?.Split(':') is [var client, var sequence]
            ? new CommandId(
                new ClientId(UInt128.Parse(client, NumberStyles.HexNumber, CultureInfo.InvariantCulture)),
                long.Parse(sequence, CultureInfo.InvariantCulture)
            )
            : throw new FormatException("Its key does not have the form client:number.");
}

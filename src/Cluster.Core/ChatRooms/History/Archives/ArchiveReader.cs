using System.Text;
using System.Text.Json;
using ActorCluster.Common;
using ActorCluster.Files;

namespace ActorCluster.History;

/// <summary>Reads the records of an archive, a line at a time.</summary>
internal static class ArchiveReader
{
    /// <summary>The longest line, which a room with all its lists full does not reach.</summary>
    private const int LineBytesMax = 32 << 20;

    /// <exception cref="HistoryException">The archive is invalid, or cut off.</exception>
    public static IEnumerable<ArchiveRecord> Read(ArchiveFolder folder)
    {
        if (!folder.TryEnterFolderOf(ArchiveJson.FileName))
            throw folder
                .PlaceOf("")
                .Error(
                    $"there is no {ArchiveJson.FileName}. Export again if the export has not finished. "
                        + "For another product's export, use the tool with --format slack or --format acs."
                );
        var place = folder.PlaceOf(ArchiveJson.FileName);
        using var content = folder.Open(ArchiveJson.FileName);
        var limit = new LineLimit(content);
        using var text = new StreamReader(limit, TextFile.StrictUtf8, bufferSize: 16_384);
        string? last = null;
        while (ReadLine(text, place = place with { Line = place.Line + 1 }) is { } line)
        {
            limit.Bytes = 0;
            if (string.IsNullOrWhiteSpace(line))
                continue;
            var record = Parse(line, place);
            if (last is null && record.Kind != ArchiveJson.Start)
                throw place.Error($$"""the first line must be {"kind":"archive","version":{{ArchiveJson.Version}}}.""");
            if (record is ArchiveMark { Version: > ArchiveJson.Version } newer)
                throw place.Error($"the archive has the format {newer.Version}. Import it with a newer release.");
            last = record.Kind;
            if (record is not ArchiveMark)
                yield return record;
        }

        if (last != ArchiveJson.End)
            throw place.Error(
                """the archive is cut off: its last line must be {"kind":"end"}. Copy or export it again."""
            );
    }

    private static string? ReadLine(TextReader text, ArchivePlace place)
    {
        try
        {
            return text.ReadLine();
        }
        catch (DecoderFallbackException cause)
        {
            throw place.Error("this line or one soon after it is not UTF-8. Save the file as UTF-8.", cause);
        }
        catch (Exception cause) when (ArchiveFolder.IsReadError(cause))
        {
            throw place.Error($"the file cannot be read: {cause.Message}", cause);
        }
    }

    /// <summary>A message as an export writes it is recognized without parsing it twice.</summary>
    private static string? KindOf(string line) =>
        line.StartsWith("""{"kind":"message",""", StringComparison.Ordinal)
            ? ArchiveEntry.Message
            : JsonSerializer.Deserialize<AnyLine>(line, ArchiveJson.Options)?.Kind;

    private static ArchiveRecord Parse(string line, ArchivePlace place)
    {
        try
        {
            ArchiveRecord record = KindOf(line) switch
            {
                ArchiveJson.Start or ArchiveJson.End => As<ArchiveMark>(),
                ArchiveJson.Room => As<ArchiveRoom>(),
                ArchiveJson.User => As<ArchiveUser>(),
                _ => As<ArchiveEntry>(),
            };
            return record with { Place = place };
        }
        catch (JsonException cause)
        {
            if (cause.Path == "$.at" && cause.InnerException is null)
                throw place.Error(
                    "'at' must be a time that begins with its year, such as 2026-03-01T09:30:00Z.",
                    cause
                );
            var field = cause.Path is ['$', '.', .. var name] ? $" at '{name}'" : "";
            throw place.Error(
                $"the line is cut off, is not a JSON object, or has a value of the wrong type{field}.",
                cause
            );
        }

        T As<T>() => JsonSerializer.Deserialize<T>(line, ArchiveJson.Options) ?? throw new JsonException();
    }

    private sealed record AnyLine(string? Kind);

    /// <summary>Ends a line without an end, which would fill the memory.</summary>
    private sealed class LineLimit(Stream content) : ForwardStream
    {
        /// <summary>What has been read since the last line has ended.</summary>
        public long Bytes { get; set; }

        public override int Read(byte[] buffer, int offset, int count)
        {
            var read = content.Read(buffer, offset, count);
            return (Bytes += read) <= LineBytesMax
                ? read
                : throw new InvalidDataException($"the line has more than {LineBytesMax:N0} bytes.");
        }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            throw new NotSupportedException();
    }
}

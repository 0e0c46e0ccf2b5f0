using System.Text;
using System.Text.Json;

namespace ActorCluster.History;

/// <summary>Reads the records of an archive, a line at a time.</summary>
internal static class ArchiveReader
{
    /// <summary>The longest line, which a room with all its lists full does not reach.</summary>
    private const int LineCharactersMax = 16 << 20;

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
        using var text = new StreamReader(folder.Open(ArchiveJson.FileName), new UTF8Encoding(false, true));
        var lines = new Lines(text);
        string? last = null;
        while (lines.Next(place = place with { Line = place.Line + 1 }) is { } line)
        {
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
            var field = cause.Path is ['$', '.', .. var name] ? $" at '{name}'" : "";
            throw place.Error(
                $"the line is cut off, is not a JSON object, or has a value of the wrong type{field}.",
                cause
            );
        }

        T As<T>() => JsonSerializer.Deserialize<T>(line, ArchiveJson.Options) ?? throw new JsonException();
    }

    private sealed record AnyLine(string? Kind);

    /// <summary>
    /// Unlike <see cref="TextReader.ReadLine"/>, it does not fill the memory with a line without an end.
    /// </summary>
    private sealed class Lines(TextReader text)
    {
        private readonly char[] _buffer = new char[16_384];
        private readonly StringBuilder _line = new();
        private int _start;
        private int _end;
        private bool _isAfterReturn;

        public string? Next(ArchivePlace place)
        {
            _line.Clear();
            while (_start < _end || Fill(place))
            {
                if (_isAfterReturn && _buffer[_start] == '\n')
                    _start++;
                var rest = _buffer.AsSpan(_start.._end);
                var length = rest.IndexOfAny('\r', '\n');
                _isAfterReturn = length >= 0 && rest[length] == '\r';
                _line.Append(length < 0 ? rest : rest[..length]);
                _start = length < 0 ? _end : _start + length + 1;
                if (_line.Length > LineCharactersMax)
                    throw place.Error($"the line has more than {LineCharactersMax:N0} characters.");
                if (length >= 0)
                    return _line.ToString();
            }
            return _line.Length > 0 ? _line.ToString() : null;
        }

        private bool Fill(ArchivePlace place)
        {
            try
            {
                _start = 0;
                return (_end = text.Read(_buffer)) > 0;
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
    }
}

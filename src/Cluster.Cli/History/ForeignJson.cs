using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.History;

namespace ActorCluster.Cli.History;

/// <summary>Reads another product's JSON, in which any field may be missing or have another type.</summary>
internal static class ForeignJson
{
    /// <summary>A file needs up to this many times its size in memory, while its records are converted.</summary>
    private const int MemoryFactor = 12;

    private static readonly long s_bytesMax = Math.Min(
        256 << 20,
        GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / MemoryFactor
    );

    private static readonly JsonDocumentOptions s_options = new() { AllowTrailingCommas = true, MaxDepth = 256 };

    /// <exception cref="HistoryException">The file is not JSON, or is too large.</exception>
    public static JsonElement Read(ArchiveFolder folder, string path)
    {
        var place = folder.PlaceOf(path);
        try
        {
            var length = folder.LengthOf(path) ?? throw place.Error("it is a link. Copy the file itself.");
            if (length > s_bytesMax)
                throw place.Error(
                    $"the file is larger than {s_bytesMax >> 20} MB, which is the limit with this process's memory. Divide it."
                );
            using var content = folder.Open(path);
            var bytes = new byte[length];
            content.ReadExactly(bytes);
            return JsonElement.Parse(
                TextFile.TryDecode(bytes, TextFile.StrictUtf8)
                    ?? throw place.Error("the file is not UTF-8. Save it as UTF-8."),
                s_options
            );
        }
        catch (JsonException cause)
        {
            throw (place with { Line = cause.LineNumber + 1 ?? 0 }).Error(
                "the file is cut off, or is not JSON.",
                cause
            );
        }
        catch (Exception cause) when (ArchiveFolder.IsReadError(cause))
        {
            throw place.Error($"the file cannot be read: {cause.Message}", cause);
        }
    }

    /// <summary>
    /// Returns the records of several files in the order of their keys. It holds only the files whose keys overlap.
    /// </summary>
    public static IEnumerable<T> Merge<T>(IEnumerable<string> paths, Func<string, List<T>> read, Func<T, long> keyOf)
    {
        var files = paths
            .Order(StringComparer.Ordinal)
            .Select(path => (Path: path, First: read(path).Select(keyOf).DefaultIfEmpty().Min()));
        var waiting = new PriorityQueue<T, (long Key, int File, int Record)>();
        foreach (var (number, (path, first)) in files.Index().OrderBy(file => file.Item.First))
        {
            while (waiting.TryPeek(out _, out var next) && next.Key < first)
                yield return waiting.Dequeue();
            foreach (var (index, record) in read(path).Index())
                waiting.Enqueue(record, (keyOf(record), number, index));
        }

        while (waiting.Count > 0)
            yield return waiting.Dequeue();
    }

    /// <summary>Returns the value at a path of fields; an undefined value if there is none.</summary>
    public static JsonElement At(this JsonElement json, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
        {
            if (json.ValueKind != JsonValueKind.Object || !json.TryGetProperty(name, out json))
                return default;
        }
        return json;
    }

    /// <summary>Returns a text or a number as text; null for anything else, and for the empty text.</summary>
    public static string? Text(this JsonElement json, params ReadOnlySpan<string> path)
    {
        json = json.At(path);
        if (json.ValueKind != JsonValueKind.String)
            return json.ValueKind == JsonValueKind.Number ? json.GetRawText() : null;
        try
        {
            return EntryEvents.OrNull(json.GetString()!);
        }
        catch (InvalidOperationException)
        {
            // The source has cut a text in the middle of a surrogate pair. Encoding it replaces that half.
            return Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(Regex.Unescape(json.GetRawText()[1..^1])));
        }
    }

    public static decimal? Number(this JsonElement json, string name) =>
        decimal.TryParse(json.Text(name), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    public static bool Is(this JsonElement json, string name) => json.At(name).ValueKind == JsonValueKind.True;

    public static IEnumerable<JsonElement> Items(this JsonElement json, params ReadOnlySpan<string> path) =>
        json.At(path) is { ValueKind: JsonValueKind.Array } items ? items.EnumerateArray() : [];

    public static List<string> Texts(this JsonElement json, string name) =>
        [.. json.Items(name).Select(item => item.Text()).OfType<string>()];
}

using System.IO.Compression;
using System.Text.Json;

namespace ActorCluster.Bench.Meetings;

/// <summary>A real meeting, by its public minutes.</summary>
/// <param name="Series">Which it belongs to.</param>
/// <param name="Start">When it began; only the day is known where there is no <paramref name="Length"/>.</param>
/// <param name="Length">How long it took; null where start or end are not known to the minute.</param>
/// <param name="People">How many were there.</param>
internal sealed record Meeting(string Series, DateTimeOffset Start, TimeSpan? Length, int People)
{
    /// <summary>Reads a file as <c>Meetings/README.md</c> describes it, or the one that comes with the bench.</summary>
    /// <returns>All meetings, the oldest first.</returns>
    public static IReadOnlyList<Meeting> Read(string? path)
    {
        using var file = path is null
            ? typeof(Meeting).Assembly.GetManifestResourceStream("conferences.jsonl.gz")!
            : File.OpenRead(path);
        using Stream text =
            path is null || path.EndsWith(".gz", StringComparison.Ordinal)
                ? new GZipStream(file, CompressionMode.Decompress)
                : file;
        using var lines = new StreamReader(text);
        var meetings = new List<Meeting>();
        while (lines.ReadLine() is { } line)
        {
            using var json = JsonDocument.Parse(line);
            var (root, start) = (json.RootElement, json.RootElement.GetProperty("start").GetInt64());
            var isTimed =
                !root.TryGetProperty("start_precision", out _)
                && root.GetProperty("end").ValueKind == JsonValueKind.Number;
            meetings.Add(
                new Meeting(
                    root.GetProperty("series").GetString()!,
                    DateTimeOffset.FromUnixTimeSeconds(start),
                    isTimed ? TimeSpan.FromSeconds(root.GetProperty("end").GetInt64() - start) : null,
                    root.GetProperty("attendees").GetInt32()
                )
            );
        }
        return [.. meetings.OrderBy(m => m.Start)];
    }
}

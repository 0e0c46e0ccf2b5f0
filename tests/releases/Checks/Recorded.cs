using System.IO.Compression;
using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>What a release answered, as JSON.</summary>
internal static class Recorded
{
    public static void Write(string file, JsonNode answers)
    {
        using var writer = new StreamWriter(Open(File.Create(file), file, CompressionMode.Compress));
        writer.WriteLine(answers.ToString());
    }

    public static JsonObject Read(string file)
    {
        using var stream = Open(File.OpenRead(file), file, CompressionMode.Decompress);
        return JsonNode.Parse(stream)!.AsObject();
    }

    /// <summary>Puts the right values in the place of wrong results, which a file lists by their reasons and paths.</summary>
    public static JsonObject Corrected(JsonObject answers, string file)
    {
        foreach (
            var (path, value) in File.Exists(file) ? Read(file).SelectMany(reason => reason.Value!.AsObject()) : []
        )
        {
            var steps = path.Split('/')[1..];
            if (!answers.ContainsKey(steps[0]))
                continue; // These answers do not include that part.
            var parent = steps[..^1]
                .Aggregate<string, JsonNode>(answers, (node, step) =>
                    node is JsonArray
                        ? node[int.Parse(step, System.Globalization.CultureInfo.InvariantCulture)]!
                        : node[step]!
                );
            parent[steps[^1]] = value?.DeepClone();
        }

        return answers;
    }

    /// <summary>Removes the members of these names, at any depth.</summary>
    public static JsonObject Without(JsonObject recorded, string[] names)
    {
        foreach (var name in names)
            recorded.Remove(name);
        foreach (var below in recorded.Select(member => member.Value).OfType<JsonObject>())
            Without(below, names);
        return recorded;
    }

    /// <summary>Today's answer has all that the recorded one had. Objects may have more members.</summary>
    public static void ExpectIn(JsonNode? today, JsonNode? recorded, string path = "")
    {
        switch (recorded)
        {
            case JsonObject members when today is JsonObject now:
                foreach (var (name, value) in members)
                    ExpectIn(now[name], value, $"{path}/{name}");
                break;
            case JsonArray items when today is JsonArray now && now.Count == items.Count:
                for (var i = 0; i < items.Count; i++)
                    ExpectIn(now[i], items[i], $"{path}/{i}");
                break;
            default:
                Expect.Equal(recorded?.ToJsonString(), today?.ToJsonString(), path);
                break;
        }
    }

    private static Stream Open(Stream stream, string file, CompressionMode mode) =>
        file.EndsWith(".gz", StringComparison.Ordinal) ? new GZipStream(stream, mode) : stream;
}

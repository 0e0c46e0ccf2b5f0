using System.Text.Json.Nodes;

namespace Promise.Current;

/// <summary>What is recorded of one release.</summary>
/// <param name="Folder"><c>releases/COMMIT</c>.</param>
internal sealed record Release(string Folder)
{
    public string Name => Path.GetFileName(Folder);

    /// <summary>0.2.0 has no HTTP API, browser SDK package or feed, and nothing of <see cref="FeaturesOf021"/>.</summary>
    public bool Is020 => Name == "54aa57a";

    public string At(string file) => Path.Combine(Folder, file);

    public JsonObject Read(string file) => Recorded.Read(At(file));
}

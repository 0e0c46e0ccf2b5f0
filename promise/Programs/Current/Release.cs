using System.Text.Json.Nodes;

namespace Promise.Current;

/// <summary>What is recorded of one release.</summary>
/// <param name="Folder"><c>releases/COMMIT</c>.</param>
internal sealed record Release(string Folder)
{
    public string Name => Path.GetFileName(Folder);

    /// <summary>0.2.0 has no HTTP API, browser SDK package or feed, and nothing of <see cref="FeaturesOf021"/>.</summary>
    public bool Is020 => Name == "54aa57a";

    /// <summary>From 0.3.0 on, a database has what <see cref="FeaturesOf030"/> stores, and a folder of files beside it.</summary>
    public bool Has030 => !Is020 && Name != "e811d33";

    /// <summary>From 0.4.0 on, a database has what <see cref="FeaturesOf040"/> stores, and effects and a notice that wait.</summary>
    public bool Has040 => Has030 && Name != "5bcfbd38";

    public string At(string file) => Path.Combine(Folder, file);

    public JsonObject Read(string file) => Recorded.Read(At(file));
}

using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>What is recorded of one release on Akka.NET.</summary>
/// <param name="Name">Its commit.</param>
/// <param name="Version">Its version, which says what its databases hold.</param>
internal sealed record Release(string Name, Version Version)
{
    /// <summary>The oldest comes first.</summary>
    public static readonly Release[] All =
    [
        new("54aa57a", new(0, 2, 0)),
        new("e811d33", new(0, 2, 1)),
        new("5bcfbd38", new(0, 3, 0)),
        new("4d68e22b", new(0, 4, 0)),
        new("acea21bf", new(0, 5, 0)),
    ];

    /// <summary>The release whose programs must keep working, and whose nodes can run beside this build's.</summary>
    public static Release Last => All[^1];

    /// <summary>0.2.0 has no HTTP API, browser SDK or feed, and nothing of <see cref="FeaturesOf021"/>.</summary>
    public bool Is020 => Version < new Version(0, 2, 1);

    /// <summary>The database has what <see cref="FeaturesOf030"/> stores, and a folder of files beside it.</summary>
    public bool Has030 => Version >= new Version(0, 3, 0);

    /// <summary>The database has what <see cref="FeaturesOf040"/> stores, and effects and a notice that wait.</summary>
    public bool Has040 => Version >= new Version(0, 4, 0);

    /// <summary>The database has what <see cref="FeaturesOf050"/> stores, and delayed jobs.</summary>
    public bool Has050 => Version >= new Version(0, 5, 0);

    /// <summary>The scripts run this program in <c>tests/releases</c>.</summary>
    public static string FolderOf(string commit) => Path.GetFullPath(Path.Combine("recorded", commit));

    public string At(string file) => Path.Combine(FolderOf(Name), file);

    public JsonObject Read(string file) => Recorded.Read(At(file));
}

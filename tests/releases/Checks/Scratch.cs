namespace ActorCluster.Releases;

/// <summary>A folder that goes with its program.</summary>
internal sealed class Scratch : IDisposable
{
    public string Folder { get; } = Directory.CreateTempSubdirectory("actorcluster-releases-").FullName;

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}

using ActorCluster.Files;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>For tests of clusters on SQLite with a folder for files.</summary>
public abstract class FolderSites(ITestOutputHelper output) : IAsyncLifetime
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorcluster-files-");
    private readonly List<FileSite> _sites = [];

    protected string Share => Path.Combine(_root.FullName, "共有 share");

    /// <summary>The paths of the objects in <see cref="Share"/>.</summary>
    protected string[] Objects => ObjectsIn(Share);

    protected string OnlyObject => Objects.Single();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var site in _sites)
            await site.DisposeAsync();
        _root.Remove();
    }

    protected static string[] ObjectsIn(string folder) =>
        [
            .. Directory
                .GetFiles(folder, "*", SearchOption.AllDirectories)
                .Where(path => Path.GetFileName(path).Length == 32),
        ];

    protected void Elsewhere(FileStoreOptions options) =>
        options.Folder = _root.CreateSubdirectory("elsewhere").FullName;

    private protected FileSite NewSite(string store = "folder", Action<FileStoreOptions>? change = null)
    {
        var options = new FileStoreOptions { Store = store, Folder = Directory.CreateDirectory(Share).FullName };
        change?.Invoke(options);
        _sites.Add(new FileSite(output, options));
        return _sites[^1];
    }
}

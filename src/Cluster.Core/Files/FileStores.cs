using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Hosting;

namespace ActorCluster.Files;

/// <summary>The stores that a process has, by their names. Thread-safe once it is configured.</summary>
internal sealed class FileStores(FileTables tables, FileOwners owners) : IDisposable
{
    /// <summary>Announced by nodes that read files outside the database.</summary>
    public const string Capability = "actorcluster:files";

    private readonly Dictionary<string, GuardedFileStore> _others = new(StringComparer.OrdinalIgnoreCase);
    private IFileStore? _s3;

    public DatabaseFileStore Database { get; } = new(tables);

    /// <summary>All but the database.</summary>
    public IReadOnlyCollection<GuardedFileStore> Others => _others.Values;

    /// <summary>That of <see cref="FileStoreOptions.Store"/>.</summary>
    public IFileStore Preferred => field ??= Named(Options.Store);

    /// <summary>Set when <see cref="Recorded"/> has thrown.</summary>
    public bool WasAskedForUnknown { get; set; }

    public FileStoreOptions Options { get; private set; } = new();

    /// <param name="options">Without faults.</param>
    /// <param name="s3">Null if the application has not added that package.</param>
    /// <param name="own">The application's own stores.</param>
    /// <exception cref="ClusterStartException">The settings name a store that is not there.</exception>
    public void Configure(FileStoreOptions options, S3Support? s3, IEnumerable<IFileStore> own)
    {
        Options = options;
        if (options.Folder.Length > 0)
            Add(new FolderFileStore(options.Folder));
        if (options.S3.Bucket.Length > 0)
        {
            Add(
                _s3 = s3?.Create(options.S3)
                    ?? throw new ClusterStartException(
                        "Cluster:Files:S3 is set; reference the package ActorCluster.Files.S3, and call services.AddS3FileStore()."
                    )
            );
        }

        foreach (var store in own)
            Add(store);
        if (Find(options.Store) is null)
            throw new ClusterStartException($"Cluster:Files:Store is '{options.Store}'; {Advice}");
    }

    /// <exception cref="HostException">This process has no such store.</exception>
    public IFileStore Named(string name) =>
        Find(name)
        ?? throw HostException.OfFileStore(name, $"The file store '{name}' is not configured here; {Advice}");

    /// <summary>The same for a store that the database names, and that may be gone.</summary>
    /// <inheritdoc cref="Named" path="/exception" />
    public IFileStore Recorded(string name)
    {
        if (Find(name) is { } store)
            return store;
        WasAskedForUnknown = true;
        throw HostException.OfFileStore(name, FaultOf(name)!);
    }

    /// <summary>Null if this process has a store that the database names.</summary>
    public string? FaultOf(string name) =>
        Find(name) is not null ? null
        : IsOutOfReach(name)
            ? $"The tool cannot reach the application's file store '{name}'; see \"Your own store\" in docs/files.md."
        : $"The file store '{name}' is not configured here; {Advice} {ForgetAdvice(name)}";

    /// <summary>Whether a store that the database names is an <see cref="IFileStore"/> of the application.</summary>
    public static bool IsOfApplication(string name) =>
        name is not (DatabaseFileStore.Called or FolderFileStore.Called or S3Options.StoreName);

    /// <summary>Whether no setting can give this process that store.</summary>
    public bool IsOutOfReach(string name) => !owners.IsNode && IsOfApplication(name);

    /// <summary>The names of those that the cluster has used, and has not forgotten.</summary>
    public async Task<List<string>> MarkedAsync() =>
        (
            await tables.ReadAsync($"SELECT store FROM {tables.Markers}", row => row.GetString(0)).ConfigureAwait(false)
        ).FindAll(PlainName.Is);

    /// <summary>Why one of those that can be listed is not there to search, like an empty mount point; null if all are.</summary>
    public async Task<string?> WhyOneIsLackingAsync()
    {
        try
        {
            foreach (var name in (await MarkedAsync().ConfigureAwait(false)).Where(name => !IsOfApplication(name)))
                await ((GuardedFileStore)Recorded(name)).ProbeAsync().ConfigureAwait(false);
            return null;
        }
        catch (HostException cause) when (cause.FileStore is not null)
        {
            return cause.Message;
        }
    }

    /// <summary>After an adoption, retires the former database in each store. Returns why not, for some.</summary>
    public async Task<(List<string> Faults, bool HasGivenStoreFailed)> InheritAsync()
    {
        List<string> faults = [];
        var hasFailed = false;
        foreach (var name in (await MarkedAsync().ConfigureAwait(false)).Union(_others.Keys))
        {
            if (IsOutOfReach(name))
            {
                faults.Add(
                    $"The tool cannot reach the store '{name}', so nodes on the former database could still delete there."
                );
                continue;
            }

            try
            {
                if (await ((GuardedFileStore)Named(name)).InheritAsync().ConfigureAwait(false) is { } why)
                    faults.Add(why);
            }
            catch (HostException cause) when (cause.FileStore is not null)
            {
                hasFailed |= _others.ContainsKey(name);
                faults.Add(
                    $"The former database can still delete in the store '{name}'. If that is in use, run files adopt with it. "
                        + cause.Message
                );
            }
        }

        return (faults, hasFailed);
    }

    public static string ForgetAdvice(string name) => $"If it is gone for good, run: actorcluster files forget {name}";

    public void Dispose() => (_s3 as IDisposable)?.Dispose();

    private string Advice =>
        $"there is {string.Join(", ", _others.Keys.Prepend(Database.Name))}. "
        + "Cluster:Files:Folder adds folder, and Cluster:Files:S3 adds s3.";

    private IFileStore? Find(string name) =>
        name.Equals(Database.Name, StringComparison.OrdinalIgnoreCase) ? Database : _others.GetValueOrDefault(name);

    private void Add(IFileStore store)
    {
        if (!PlainName.Is(store.Name) || Find(store.Name) is not null)
            throw new ClusterStartException(
                $"A file store is called '{store.Name}'; {PlainName.Mend}, and no other store's name."
            );
        _others.Add(store.Name, new GuardedFileStore(store, tables, owners));
    }
}

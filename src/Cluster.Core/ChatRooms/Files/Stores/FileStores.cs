using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Hosting;

namespace ActorCluster.Files;

/// <summary>
/// The file stores that are configured in this process, by name. Thread-safe after <see cref="Configure"/>.
/// </summary>
internal sealed class FileStores(FileTables tables, FileOwners owners) : IDisposable
{
    private readonly Dictionary<string, GuardedFileStore> _external = new(StringComparer.OrdinalIgnoreCase);
    private IFileStore? _s3;

    public DatabaseFileStore Database { get; } = new(tables);

    /// <summary>All stores except the database.</summary>
    public IReadOnlyCollection<GuardedFileStore> External => _external.Values;

    /// <summary>The store for new files, which <see cref="FileStoreOptions.Store"/> names.</summary>
    public IFileStore Preferred => field ??= Get(Options.Store);

    /// <summary>
    /// Set to true when <see cref="GetRecorded"/> is asked for a store that is not configured.
    /// <see cref="FilesFeature"/> then refreshes its warnings early, and resets this flag.
    /// </summary>
    public bool WasAskedForUnknown { get; set; }

    public FileStoreOptions Options { get; private set; } = new();

    /// <summary>Creates the stores that the settings describe, and adds the application's stores.</summary>
    /// <param name="options">The validated settings.</param>
    /// <param name="s3">The factory of the S3 store, or null if the application has not added the S3 package.</param>
    /// <param name="applicationStores">The application's own stores.</param>
    /// <exception cref="ClusterStartException">The settings name a store that does not exist.</exception>
    public void Configure(FileStoreOptions options, S3Support? s3, IEnumerable<IFileStore> applicationStores)
    {
        Options = options;
        if (options.Folder.Length > 0)
            Add(new FolderFileStore(options.Folder));
        if (options.S3.Bucket.Length > 0)
        {
            _s3 = s3?.Create(options.S3)
                ?? throw new ClusterStartException(
                    "Cluster:Files:S3 is set; reference the package ActorCluster.Files.S3, "
                        + "and call services.AddS3FileStore()."
                );
            Add(_s3);
        }

        foreach (var store in applicationStores)
            Add(store);
        if (Find(options.Store) is null)
            throw new ClusterStartException($"Cluster:Files:Store is '{options.Store}'; {AvailableStoresHint}");
    }

    /// <summary>Returns the store with the given name.</summary>
    /// <exception cref="CallFailedException">This process has no such store.</exception>
    public IFileStore Get(string name) =>
        Find(name)
        ?? throw CallFailedException.OfFileStore(
            name,
            $"The file store '{name}' is not configured here; {AvailableStoresHint}"
        );

    /// <summary>
    /// Returns a store whose name was read from the database. Such a store may no longer exist, so the error also
    /// explains how to forget it.
    /// </summary>
    /// <inheritdoc cref="Get" path="/exception" />
    public IFileStore GetRecorded(string name)
    {
        if (Find(name) is { } store)
            return store;
        WasAskedForUnknown = true;
        throw CallFailedException.OfFileStore(name, DescribeIfMissing(name)!, hasAdvice: true);
    }

    /// <summary>
    /// Returns why this process lacks a store that the database refers to, or null if it has the store.
    /// </summary>
    public string? DescribeIfMissing(string name)
    {
        if (Find(name) is not null)
            return null;
        return IsOutOfReach(name)
            ? $"The tool cannot reach the application's file store '{name}'; see \"Your own store\" in docs/files.md."
            : $"The file store '{name}' is not configured here; {AvailableStoresHint} {ForgetAdvice(name)}";
    }

    /// <summary>
    /// Returns whether a store name belongs to an application's <see cref="IFileStore"/> instead of a built-in store.
    /// </summary>
    public static bool IsApplicationStore(string name) =>
        name is not (DatabaseFileStore.StoreName or FolderFileStore.StoreName or S3Options.StoreName);

    /// <summary>
    /// Returns whether this process can never access the store, whatever its settings. That is the case in the CLI for
    /// an application's own store, whose code the CLI cannot load.
    /// </summary>
    public bool IsOutOfReach(string name) => !owners.IsNode && IsApplicationStore(name);

    /// <summary>
    /// Returns the names of the stores that have a <see cref="StoreMarker"/>: the cluster has used them and has not
    /// forgotten them.
    /// </summary>
    public async Task<List<string>> ReadMarkedNamesAsync() =>
        (
            await tables.ReadAsync($"SELECT store FROM {tables.Markers}", row => row.GetString(0)).ConfigureAwait(false)
        ).FindAll(PlainName.IsValid);

    public static string ForgetAdvice(string name) => $"If it is gone for good, run: actorcluster files forget {name}";

    public void Dispose() => (_s3 as IDisposable)?.Dispose();

    private string AvailableStoresHint =>
        $"the available stores are: {string.Join(", ", _external.Keys.Prepend(Database.Name))}. "
        + "Cluster:Files:Folder adds the store 'folder', and Cluster:Files:S3 adds the store 's3'.";

    private IFileStore? Find(string name) =>
        name.Equals(Database.Name, StringComparison.OrdinalIgnoreCase) ? Database : _external.GetValueOrDefault(name);

    private void Add(IFileStore store)
    {
        if (!PlainName.IsValid(store.Name) || Find(store.Name) is not null)
            throw new ClusterStartException(
                $"A file store is named '{store.Name}'; {PlainName.FixHint}, and do not use another store's name."
            );
        _external.Add(store.Name, new GuardedFileStore(store, tables, owners));
    }
}

using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Common;

namespace ActorCluster.Backups;

/// <summary>
/// Describes a backup. It is stored as <c>manifest.json</c> in the backup's folder, so the property names are a stored
/// format.
/// </summary>
/// <param name="Format">The format version. It increases with each change that its readers must know.</param>
/// <param name="Store">The database's id, which never changes.</param>
/// <param name="Schema">The PostgreSQL schema, or empty if the copy is an SQLite file.</param>
/// <param name="MadeAt">
/// When the database snapshot was taken.
/// </param>
/// <param name="Sha256">The hash of the database copy.</param>
/// <param name="Rows">The number of rows in each table.</param>
/// <param name="Origin">The database's <see cref="BackupOrigin"/>; empty if not recorded.</param>
/// <param name="PostgresVersion">
/// The major version of the server and of <c>pg_dump</c>; 0 for SQLite and if not recorded.
/// </param>
/// <param name="Files">The summary of the backed-up files from outside the database, or null if there are none.</param>
internal sealed record Manifest(
    int Format,
    string Store,
    string Schema,
    DateTimeOffset MadeAt,
    string Sha256,
    SortedDictionary<string, long> Rows,
    string Origin = "",
    int PostgresVersion = 0,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] BackedUpFiles? Files = null
)
{
    /// <summary>The format of a backup whose database refers to no objects in file stores.</summary>
    public const int FirstFormat = 1;

    /// <summary>
    /// The format of a backup whose database refers to objects in file stores. An older CLI would neither restore nor
    /// protect them.
    /// </summary>
    public const int FileStoresFormat = 2;

    public const int NewestFormat = FileStoresFormat;
    public const string Name = "manifest.json";

    private const int MaxBytes = 1 << 20;

    /// <summary>The number of files inside the database that were damaged, or had no content in any store.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long BrokenFiles { get; init; }

    /// <summary>
    /// The number of events that are missing from rooms and entities; 0 if they were not counted.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long LostEvents { get; init; }

    /// <summary>
    /// The SHA-256 of the <see cref="DatabaseFileList"/>; null if the backup has none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DatabaseFilesSha256 { get; init; }

    /// <summary>
    /// Whether every file had its current content in the database, although the backup has
    /// <see cref="FileStoresFormat"/>. That happens if the only objects in file stores are additional copies, such as
    /// those left by a move. The backup is then complete even if <see cref="Files"/> is null.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNoneOutside { get; init; }

    /// <summary>
    /// Whether the backup was made from a stale standby; see <see cref="PostgresScope.IsStaleAsync"/>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsStale { get; init; }

    /// <summary>The extensions that a restore creates; null for none, and if not recorded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PostgresExtension>? Extensions { get; init; }

    /// <summary>Whether the backup was made without files, although some were outside the database.</summary>
    [JsonIgnore]
    public bool LeavesFilesOut => Format >= FileStoresFormat && Files is null && !HasNoneOutside;

    /// <summary>The number of files that were lost, damaged or unreadable when the backup was made.</summary>
    [JsonIgnore]
    public long MissingFiles => BrokenFiles + (Files?.Lost ?? 0);

    /// <summary>Returns the path of the database copy in a backup's folder.</summary>
    public static string DatabaseCopyPath(string folder, string schema) =>
        Path.GetFullPath(Path.Combine(folder, schema.Length == 0 ? "cluster.db" : "cluster.dump"));

    public static string HashOf(string file)
    {
        using var content = File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(content));
    }

    /// <summary>
    /// Returns whether this user is denied access to a folder's manifest, which would otherwise look missing.
    /// </summary>
    public static bool IsDenied(string folder)
    {
        try
        {
            File.OpenHandle(Path.Combine(folder, Name)).Dispose();
            return false;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return cause is UnauthorizedAccessException;
        }
    }

    /// <summary>Reads the manifest in a backup's folder.</summary>
    /// <exception cref="BackupException">The folder has no manifest that this release can read.</exception>
    public static Manifest Read(string folder)
    {
        if (IsDenied(folder))
            throw new BackupException(
                $"Access to {folder} is denied. Make this user its owner, for example with chown -R."
            );
        var file = new FileInfo(Path.Combine(folder, Name));
        if (file is not { Exists: true, Length: <= MaxBytes })
            throw new BackupException(
                $"{folder} has no {Name} of a backup. Specify the folder of one backup, which is named after its time."
            );
        try
        {
            var manifest = JsonSerializer.Deserialize(File.ReadAllText(file.FullName), ManifestJson.Default.Manifest)
                ?? throw new JsonException("Its content is the JSON value null.");
            return manifest.Format <= NewestFormat
                ? manifest
                : throw new BackupException(
                    $"{file} has format {manifest.Format}; this release reads up to {NewestFormat}. "
                        + "Use the release that made the backup."
                );
        }
        catch (JsonException cause)
        {
            throw new BackupException($"{file} is damaged: {cause.Message}");
        }
        catch (IOException cause)
        {
            throw new BackupException($"{file} cannot be read: {cause.Message}");
        }
    }

    public void Write(string folder)
    {
        FaultPoints.Pass("create", Path.Combine(folder, Name));
        File.WriteAllText(Path.Combine(folder, Name), JsonSerializer.Serialize(this, ManifestJson.Default.Manifest));
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    WriteIndented = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(Manifest))]
internal sealed partial class ManifestJson : JsonSerializerContext;

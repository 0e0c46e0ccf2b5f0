using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Common;

namespace ActorCluster.Backups;

/// <summary>What lies beside the copy in a backup's folder.</summary>
/// <param name="Format">Grows with each change that an older release could not read.</param>
/// <param name="Store">Id of the store, which it keeps for life.</param>
/// <param name="Schema">Of PostgreSQL; empty: the copy is an SQLite file.</param>
/// <param name="MadeAt">When its snapshot of the database was taken. In backups of 0.3.0 and older, when the run began.</param>
/// <param name="Sha256">Of the copy.</param>
/// <param name="Rows">Of each table.</param>
/// <param name="Origin">Its <see cref="BackupOrigin"/>; empty in backups of 54aa57a.</param>
/// <param name="PostgresVersion">Major version of the server and of <c>pg_dump</c>; 0 for SQLite, and in backups of 54aa57a.</param>
/// <param name="Files">Its copies of the files outside the database; null if it has none.</param>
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
    public const int First = 1;

    /// <summary>The database names objects in file stores, which an older tool would neither restore nor protect.</summary>
    public const int WithFileStores = 2;

    public const int Newest = WithFileStores;
    public const string Name = "manifest.json";

    private const int BytesMax = 1 << 20;

    /// <summary>How many files inside the database were damaged, or had no content in any store.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long BrokenFiles { get; init; }

    /// <summary>How many events the histories of its rooms lack. Backups of 0.3.0 and older have not counted them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long LostEvents { get; init; }

    /// <summary>The SHA-256 of its <see cref="DatabaseFileList"/>; null in backups of 0.3.0 and older.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DatabaseFilesSha256 { get; init; }

    /// <summary>The database names objects, but only former copies, so a missing <see cref="Files"/> leaves nothing out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNoneOutside { get; init; }

    /// <inheritdoc cref="PostgresScope.IsStaleAsync" />
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsStale { get; init; }

    /// <summary>Whether it was made without files, although some were outside the database.</summary>
    [JsonIgnore]
    public bool LeavesFilesOut => Format >= WithFileStores && Files is null && !HasNoneOutside;

    /// <summary>How many files were lost, damaged or unreadable when it was made.</summary>
    [JsonIgnore]
    public long MissingFiles => BrokenFiles + (Files?.Lost ?? 0);

    public static string CopyIn(string folder, string schema) =>
        Path.GetFullPath(Path.Combine(folder, schema.Length == 0 ? "cluster.db" : "cluster.dump"));

    public static string HashOf(string file)
    {
        using var content = File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(content));
    }

    /// <summary>Whether this user may not read a folder's manifest, which would otherwise look as if it were missing.</summary>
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

    /// <exception cref="BackupException">There is none that this release reads.</exception>
    public static Manifest In(string folder)
    {
        if (IsDenied(folder))
            throw new BackupException($"Access to {folder} is denied. Give it to this user, as by chown -R.");
        var file = new FileInfo(Path.Combine(folder, Name));
        if (file is not { Exists: true, Length: <= BytesMax })
            throw new BackupException(
                $"{folder} has no {Name} of a backup. Name the folder of one, which is called by its time."
            );
        try
        {
            var manifest = JsonSerializer.Deserialize(File.ReadAllText(file.FullName), ManifestJson.Default.Manifest)
                ?? throw new JsonException("It is null.");
            return manifest.Format <= Newest
                ? manifest
                : throw new BackupException(
                    $"{file} has format {manifest.Format}; this release reads up to {Newest}. Take the one that made it."
                );
        }
        catch (JsonException unread)
        {
            throw new BackupException($"{file} is damaged: {unread.Message}");
        }
        catch (IOException unread)
        {
            throw new BackupException($"{file} cannot be read: {unread.Message}");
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

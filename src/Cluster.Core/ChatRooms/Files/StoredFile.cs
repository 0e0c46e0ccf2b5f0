using System.Data.Common;

namespace ActorCluster.Files;

/// <summary>A completely uploaded file, and the store that has its content.</summary>
/// <param name="Id">The file's id.</param>
/// <param name="Bytes">The file's length.</param>
/// <param name="Store">The store's name.</param>
/// <param name="Sha256">
/// The hash of the uploaded content, or empty if the file was stored without one.
/// </param>
/// <param name="IsGivenUp">
/// Whether the operator has accepted the file's loss. The file is handled like any other, but its loss is not an error.
/// </param>
internal sealed record StoredFile(string Id, long Bytes, string Store, string Sha256, bool IsGivenUp = false)
{
    /// <summary>The SQL expression for <see cref="Store"/> in <see cref="FileTables.FilesWithObjects"/>.</summary>
    public const string StoreColumn = $"coalesce(o.store, '{DatabaseFileStore.StoreName}')";

    public bool HasHash => Sha256.Length > 0;

    /// <summary>Returns whether a fault is a loss that the operator has accepted.</summary>
    public bool IsAccepted(CopyFault? fault) => IsGivenUp && fault is { IsLoss: true };

    /// <summary>
    /// Returns the columns of <see cref="FileTables.FilesWithObjects"/> that <see cref="Read"/> expects.
    /// </summary>
    public static async Task<string> ColumnsAsync(FileTables tables)
    {
        var hasHashes = await tables.TableExistsAsync(tables.Hashes).ConfigureAwait(false);
        var sha256 = hasHashes ? $"(SELECT sha256 FROM {tables.Hashes} WHERE file = f.id)" : "NULL";
        var isGivenUp = await tables.GivenUpConditionAsync().ConfigureAwait(false);
        return $"f.id, f.bytes, {StoreColumn}, {sha256}, {isGivenUp}";
    }

    public static StoredFile Read(DbDataReader row) =>
        new(
            row.GetString(0),
            row.GetInt64(1),
            row.GetString(2),
            row.IsDBNull(3) ? "" : row.GetString(3),
            row.GetBoolean(4)
        );
}

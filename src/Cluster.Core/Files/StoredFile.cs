using System.Data.Common;

namespace ActorCluster.Files;

/// <summary>A whole file, and where its content is.</summary>
/// <param name="Id">The file's.</param>
/// <param name="Bytes">Its length.</param>
/// <param name="Store">The store's name.</param>
/// <param name="Sha256">Of what was uploaded; empty if a node of 0.3.0 or older has stored it.</param>
/// <param name="IsGivenUp">It is handled as any other, but its loss is no fault.</param>
internal sealed record StoredFile(string Id, long Bytes, string Store, string Sha256, bool IsGivenUp = false)
{
    /// <summary>The expression for <see cref="Store"/> in <see cref="FileTables.FilesWithObjects"/>.</summary>
    public const string StoreColumn = $"coalesce(o.store, '{DatabaseFileStore.Called}')";

    public bool HasHash => Sha256.Length > 0;

    /// <summary>Its problem if its content is missing or too short, unlike one that a retry may read.</summary>
    public string Lost =>
        Store == DatabaseFileStore.Called
            ? $"Neither the database nor another store has the content of the file {Id}."
            : $"The file store '{Store}' has lost the content of the file {Id}.";

    /// <summary>Its problem if its content has another hash than it should.</summary>
    public string Damaged =>
        $"The file {Id} in the store '{Store}' is damaged"
        + (
            HasHash
                ? ": it differs from what was uploaded."
                : ", or else its copy in an earlier backup is: they differ."
        );

    /// <summary>Whether a problem of it is <see cref="Lost"/> or <see cref="Damaged"/>, which no retry ends.</summary>
    public bool IsLoss(string? problem) => problem == Lost || problem == Damaged;

    /// <summary>Whether a problem of it is one that the operator has accepted.</summary>
    public bool IsAccepted(string? problem) => IsGivenUp && IsLoss(problem);

    /// <summary>What <see cref="Read"/> needs of <see cref="FileTables.FilesWithObjects"/>.</summary>
    public static async Task<string> ColumnsAsync(FileTables tables) =>
        $"f.id, f.bytes, {StoreColumn}, "
        + (
            await tables.HasAsync(tables.Hashes).ConfigureAwait(false)
                ? $"(SELECT sha256 FROM {tables.Hashes} WHERE file = f.id)"
                : "NULL"
        )
        + $", {await tables.IsGivenUpAsync().ConfigureAwait(false)}";

    public static StoredFile Read(DbDataReader row) =>
        new(
            row.GetString(0),
            row.GetInt64(1),
            row.GetString(2),
            row.IsDBNull(3) ? "" : row.GetString(3),
            row.GetBoolean(4)
        );
}

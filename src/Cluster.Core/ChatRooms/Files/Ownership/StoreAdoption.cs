using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Files;

/// <summary>
/// Which database has adopted a file store, from one database's point of view; see <see cref="StoreAdoption"/>.
/// </summary>
internal enum AdoptionStatus
{
    /// <summary>This database has adopted the store, or no database has. A truncated token is ignored.</summary>
    Undisputed,

    /// <summary>Another database has adopted the store.</summary>
    AdoptedByOther,

    /// <summary>
    /// The store has no token, although this database has adopted a store with the same marker. Either that store or
    /// this one is a copy.
    /// </summary>
    Unconfirmed,
}

/// <summary>
/// Records which of the databases that share a <see cref="StoreMarker"/> adopted the file store last. The other
/// databases are <i>retired</i>, and must not change the store.
/// </summary>
/// <remarks>
/// The adopting database writes a random token both to its own tables and to an object that is named after the marker.
/// A database that finds a token other than its own in that object is retired. Copies and restores of a database share
/// its markers, and so read the same object. An unrelated database has its own markers, so it can neither retire this
/// one nor be retired by it. The token begins with the id of the marker that the store had when it was adopted. A
/// missing token object is therefore suspicious only while the store still has that marker, and not after it got a new
/// one. The stored names call the adopting database the "heir".
/// </remarks>
internal sealed class StoreAdoption(IFileStore store, FileTables tables)
{
    private const int TokenLength = 32;

    /// <summary>
    /// The key of the token's row in <see cref="FileTables.Markers"/>. It cannot collide with a store's name, which
    /// never contains a space.
    /// </summary>
    private string Row => $"{store.Name} heir";

    /// <summary>Makes this database the adopter. The store must have a marker.</summary>
    /// <remarks>
    /// The objects are written before the row, so that a store that rejects writes does not retire the current adopter.
    /// </remarks>
    public async Task AdoptAsync()
    {
        var (ids, _) = await ReadRecordedAsync().ConfigureAwait(false);
        var token = $"{ids[0]}{RandomNumberGenerator.GetHexString(TokenLength, lowercase: true)}"[..TokenLength];
        foreach (var id in ids)
            await store
                .WriteAsync(KeyOf(id), new MemoryStream(Encoding.ASCII.GetBytes(token)), TokenLength, default)
                .ConfigureAwait(false);
        await tables
            .WriteAsync(
                $"""
                INSERT INTO {tables.Markers}(store, marker) VALUES(@row, @token)
                ON CONFLICT (store) DO UPDATE SET marker = @token
                """,
                ("row", Row),
                ("token", token)
            )
            .ConfigureAwait(false);
    }

    public async Task<AdoptionStatus> ReadAsync()
    {
        var (ids, ownToken) = await ReadRecordedAsync().ConfigureAwait(false);
        var token = new byte[TokenLength];
        foreach (var id in ids)
        {
            await using var content = await store.OpenAsync(KeyOf(id), 0, TokenLength, default).ConfigureAwait(false);
            if (content is null && id == ids[0] && ownToken?.StartsWith(id, StringComparison.Ordinal) == true)
                return AdoptionStatus.Unconfirmed;
            if (
                content is not null
                && await content.ReadAtLeastAsync(token, TokenLength, false).ConfigureAwait(false) == TokenLength
                && Encoding.ASCII.GetString(token) != ownToken
            )
            {
                return AdoptionStatus.AdoptedByOther;
            }
        }

        return AdoptionStatus.Undisputed;
    }

    private static string KeyOf(string markerId) => GuardedFileStore.ValidateKey($"marker-heir-{markerId}");

    /// <summary>
    /// Reads the store's marker ids, the current one first, and this database's token, if any. The marker of a
    /// forgotten store still counts, in case the store is the same.
    /// </summary>
    private async Task<(List<string> Ids, string? Token)> ReadRecordedAsync()
    {
        var rows = await tables
            .ReadAsync(
                $"""
                SELECT store, marker FROM {tables.Markers}
                WHERE store IN (@store, @forgotten, @row)
                ORDER BY store <> @store
                """,
                row => (IsToken: row.GetString(0) == Row, Value: row.GetString(1)),
                ("store", store.Name),
                ("forgotten", StoreMarker.ForgottenRow(store.Name)),
                ("row", Row)
            )
            .ConfigureAwait(false);
        return (
            [.. rows.Where(row => !row.IsToken).Select(row => StoreMarker.IdOf(row.Value))],
            rows.Find(row => row.IsToken).Value
        );
    }
}

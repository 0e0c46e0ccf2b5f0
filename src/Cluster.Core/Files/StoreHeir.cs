using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Files;

/// <summary>Whom a store names as its <see cref="StoreHeir"/>, as one database sees it.</summary>
internal enum Heirship
{
    /// <summary>This database or none. Also if the write of a token was cut off.</summary>
    Undisputed,

    /// <summary>Another database.</summary>
    Lost,

    /// <summary>None, although this database has adopted a store with its marker: that was a copy, or this is one.</summary>
    Unconfirmed,
}

/// <summary>
/// Which of the databases that share a <see cref="StoreMarker"/> has adopted its store last. The others are retired, and must change
/// nothing there. The heir has a random token, both in an object that is called after the marker and in its database.
/// The token begins with that marker's id, since a store that is marked later cannot have it.
/// </summary>
/// <remarks>Copies and restores share their markers. An unrelated database has its own, so neither can retire the other.</remarks>
internal sealed class StoreHeir(IFileStore store, FileTables tables)
{
    private const int TokenLength = 32;

    /// <summary>Its row in <see cref="FileTables.Markers"/>. No store's name has a space.</summary>
    private string Row => $"{store.Name} heir";

    /// <summary>For a store with a marker.</summary>
    /// <remarks>The objects come first, so that a store that takes no writes does not retire the present heir.</remarks>
    public async Task BecomeAsync()
    {
        var (ids, _) = await RecordedAsync().ConfigureAwait(false);
        var token = $"{ids[0]}{RandomNumberGenerator.GetHexString(TokenLength, lowercase: true)}"[..TokenLength];
        foreach (var id in ids)
            await store
                .WriteAsync(KeyOf(id), new MemoryStream(Encoding.ASCII.GetBytes(token)), TokenLength, default)
                .ConfigureAwait(false);
        await tables
            .WriteAsync(
                $"INSERT INTO {tables.Markers}(store, marker) VALUES(@row, @token) ON CONFLICT (store) DO UPDATE SET marker = @token",
                ("row", Row),
                ("token", token)
            )
            .ConfigureAwait(false);
    }

    public async Task<Heirship> ReadAsync()
    {
        var (ids, own) = await RecordedAsync().ConfigureAwait(false);
        var token = new byte[TokenLength];
        foreach (var id in ids)
        {
            await using var content = await store.OpenAsync(KeyOf(id), 0, TokenLength, default).ConfigureAwait(false);
            if (content is null && id == ids[0] && own?.StartsWith(id, StringComparison.Ordinal) == true)
                return Heirship.Unconfirmed;
            if (
                content is not null
                && await content.ReadAtLeastAsync(token, TokenLength, false).ConfigureAwait(false) == TokenLength
                && Encoding.ASCII.GetString(token) != own
            )
            {
                return Heirship.Lost;
            }
        }

        return Heirship.Undisputed;
    }

    private static string KeyOf(string markerId) => GuardedFileStore.Checked($"marker-heir-{markerId}");

    /// <summary>The id of the present marker comes first. One that was forgotten still counts, in case the store is the same.</summary>
    private async Task<(List<string> Ids, string? Token)> RecordedAsync()
    {
        var rows = await tables
            .ReadAsync(
                $"SELECT store, marker FROM {tables.Markers} WHERE store IN (@store, @forgotten, @row) ORDER BY store <> @store",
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

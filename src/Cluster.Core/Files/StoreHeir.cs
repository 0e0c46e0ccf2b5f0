using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Files;

/// <summary>
/// Which of the databases that share a <see cref="StoreMarker"/> has adopted its store last. The others are retired, and must change
/// nothing there. The heir has a random token, both in an object that is called after the marker and in its database.
/// </summary>
/// <remarks>Copies and restores share their markers. An unrelated database has its own, so neither can retire the other.</remarks>
internal sealed class StoreHeir(IFileStore store, FileTables tables)
{
    private const int TokenLength = 32;

    /// <summary>Its row in <see cref="FileTables.Markers"/>. No store's name has a space.</summary>
    private string Row => $"{store.Name} heir";

    /// <summary>The objects come first, so that a store that takes no writes does not retire the present heir.</summary>
    public async Task BecomeAsync()
    {
        var token = RandomNumberGenerator.GetHexString(TokenLength, lowercase: true);
        foreach (var key in (await RecordedAsync().ConfigureAwait(false)).Keys)
            await store.WriteAsync(key, new MemoryStream(Encoding.ASCII.GetBytes(token)), TokenLength, default).ConfigureAwait(false);
        await tables.WriteAsync(
            $"INSERT INTO {tables.Markers}(store, marker) VALUES(@row, @token) ON CONFLICT (store) DO UPDATE SET marker = @token",
            ("row", Row), ("token", token)).ConfigureAwait(false);
    }

    /// <summary>False also if nobody has adopted the store, or the write of the token was cut off.</summary>
    public async Task<bool> IsAnotherAsync()
    {
        var (keys, own) = await RecordedAsync().ConfigureAwait(false);
        var token = new byte[TokenLength];
        foreach (var key in keys)
        {
            await using var content = await store.OpenAsync(key, 0, TokenLength, default).ConfigureAwait(false);
            if (content is not null && await content.ReadAtLeastAsync(token, TokenLength, false).ConfigureAwait(false) == TokenLength
                && Encoding.ASCII.GetString(token) != own)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>A marker that was forgotten still counts, in case the store is the same.</summary>
    private async Task<(List<string> Keys, string? Token)> RecordedAsync()
    {
        var rows = await tables.ReadAsync(
            $"SELECT store, marker FROM {tables.Markers} WHERE store IN (@store, @forgotten, @row)",
            row => (IsToken: row.GetString(0) == Row, Value: row.GetString(1)),
            ("store", store.Name), ("forgotten", StoreMarker.ForgottenRow(store.Name)), ("row", Row)).ConfigureAwait(false);
        var keys = rows.Where(row => !row.IsToken).Select(row => GuardedFileStore.Checked($"marker-heir-{StoreMarker.IdOf(row.Value)}"));
        return ([.. keys], rows.Find(row => row.IsToken).Value);
    }
}

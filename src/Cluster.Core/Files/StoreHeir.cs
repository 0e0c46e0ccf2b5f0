using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Files;

/// <summary>
/// Which database has adopted a store last. Any other is retired, and must delete nothing there. The heir has a random token, both
/// in an object beside the <see cref="StoreMarker"/> and in its database.
/// </summary>
internal sealed class StoreHeir(IFileStore store, FileTables tables)
{
    private const string Key = "marker-heir";
    private const int TokenLength = 32;

    /// <summary>Its row in <see cref="FileTables.Markers"/>. No store's name has a space.</summary>
    private (string, object) Row => ("store", $"{store.Name} heir");

    /// <summary>The object comes first, so that a store that takes no writes does not retire the present heir.</summary>
    public async Task BecomeAsync()
    {
        var token = RandomNumberGenerator.GetHexString(TokenLength, lowercase: true);
        await store.WriteAsync(Key, new MemoryStream(Encoding.ASCII.GetBytes(token)), TokenLength, default).ConfigureAwait(false);
        await tables.WriteAsync(
            $"INSERT INTO {tables.Markers}(store, marker) VALUES(@store, @token) ON CONFLICT (store) DO UPDATE SET marker = @token",
            Row, ("token", token)).ConfigureAwait(false);
    }

    /// <summary>For a store without files, in which the former heir has nothing to lose.</summary>
    public async Task SucceedAsync()
    {
        if (await IsAnotherAsync().ConfigureAwait(false)) await BecomeAsync().ConfigureAwait(false);
    }

    /// <summary>False also if nobody has adopted the store, or the write of the token was cut off.</summary>
    public async Task<bool> IsAnotherAsync()
    {
        await using var content = await store.OpenAsync(Key, 0, TokenLength, default).ConfigureAwait(false);
        var token = new byte[TokenLength];
        if (content is null || await content.ReadAtLeastAsync(token, TokenLength, false).ConfigureAwait(false) < TokenLength) return false;
        var own = await tables.ReadAsync($"SELECT marker FROM {tables.Markers} WHERE store = @store", row => row.GetString(0), Row)
            .ConfigureAwait(false);
        return !own.Contains(Encoding.ASCII.GetString(token));
    }
}

using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Files;

/// <summary>
/// Which database has adopted a store last. Any other is retired, and must change nothing there. The heir has a token, both
/// in an object beside the <see cref="StoreMarker"/> and in its database.
/// </summary>
internal sealed class StoreHeir(IFileStore store, FileTables tables, FileOwners owners)
{
    private const string Key = "marker-heir";
    private const int TokenLength = 32;

    /// <summary>Its row in <see cref="FileTables.Markers"/>. No store's name has a space.</summary>
    private (string, object) Row => ("store", $"{store.Name} heir");

    /// <summary>The object comes first, so that a store that takes no writes does not retire the present heir.</summary>
    public async Task BecomeAsync()
    {
        var token = RandomNumberGenerator.GetHexString(TokenLength, lowercase: true);
        await WriteAsync(token).ConfigureAwait(false);
        await RecordAsync(token).ConfigureAwait(false);
    }

    /// <summary>Takes over a store without files, in which the former heir has nothing to lose.</summary>
    /// <remarks>Several nodes may do so at once. They derive the same token, and it is their own before any of them can read it.</remarks>
    public async Task SucceedAsync()
    {
        if (await OthersTokenAsync().ConfigureAwait(false) is not { } former) return;
        if (await StoreMarker.HasObjectsAsync(store).ConfigureAwait(false)) return;
        var seed = Encoding.ASCII.GetBytes(former + await owners.ClaimAsync().ConfigureAwait(false));
        var token = Convert.ToHexStringLower(SHA256.HashData(seed))[..TokenLength];
        await RecordAsync(token).ConfigureAwait(false);
        await WriteAsync(token).ConfigureAwait(false);
    }

    public async Task<bool> IsAnotherAsync() => await OthersTokenAsync().ConfigureAwait(false) is not null;

    /// <summary>Null also if nobody has adopted the store, or the write of the token was cut off.</summary>
    private async Task<string?> OthersTokenAsync()
    {
        await using var content = await store.OpenAsync(Key, 0, TokenLength, default).ConfigureAwait(false);
        var bytes = new byte[TokenLength];
        if (content is null || await content.ReadAtLeastAsync(bytes, TokenLength, false).ConfigureAwait(false) < TokenLength) return null;
        var own = await tables.ReadAsync($"SELECT marker FROM {tables.Markers} WHERE store = @store", row => row.GetString(0), Row)
            .ConfigureAwait(false);
        return Encoding.ASCII.GetString(bytes) is var token && own.Contains(token) ? null : token;
    }

    private Task WriteAsync(string token) => store.WriteAsync(Key, new MemoryStream(Encoding.ASCII.GetBytes(token)), TokenLength, default);

    private Task RecordAsync(string token) => tables.WriteAsync(
        $"INSERT INTO {tables.Markers}(store, marker) VALUES(@store, @token) ON CONFLICT (store) DO UPDATE SET marker = @token",
        Row, ("token", token));
}

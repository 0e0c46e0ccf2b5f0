using System.Buffers.Text;
using System.Security.Cryptography;
using ActorCluster.Admin;
using ActorCluster.Gateway;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.UserData;
using Microsoft.Extensions.Logging;

namespace ActorCluster.WebPush;

/// <summary>
/// A VAPID key pair (RFC 8292), in Base64url. A browser accepts pushes only with the key that it was given.
/// </summary>
internal sealed record PushKey(long Number, string Public, string Private)
{
    /// <summary>Encrypts the devices' rows. So a new <c>Cluster:Secret</c> changes only the key's own row.</summary>
    public SecretBox Box { get; } = new(Private, "actorcluster push devices v1");

    public override string ToString() => Public;
}

/// <summary>Loads the cluster's key pair, or creates it. Thread-safe.</summary>
/// <remarks>A key that the secret cannot decrypt stays, because the secret may only have been mistyped.</remarks>
internal sealed class PushKeys(NodeState node, IGatewayNode gateway, ILogger<PushKeys> log)
{
    private readonly Lock _lock = new();
    private Task<PushKey>? _key;

    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task<PushKey> GetAsync()
    {
        lock (_lock)
            return _key = _key is null or { IsFaulted: true } ? Task.Run(LoadAsync) : _key;
    }

    private static string Generate()
    {
        using var pair = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var key = pair.ExportParameters(includePrivateParameters: true);
        return $"{Base64Url.EncodeToString([4, .. key.Q.X!, .. key.Q.Y!])} {Base64Url.EncodeToString(key.D)}";
    }

    private async Task<PushKey> LoadAsync()
    {
        // A generated secret is known only once the node has read its database.
        if (gateway.Secrets.IsEmpty)
            throw new StoreUnavailableException("The node has not read its database yet.", null);
        var box = new SecretBox(string.Join(',', gateway.Secrets), "actorcluster push key v1");
        var table = node.Store.Table(PushTables.Keys);
        var rows = await ReadAsync().ConfigureAwait(false);
        if (!rows.Exists(row => box.Decrypt(row.Data) is not null))
        {
            if (rows.Count > 0)
                log.KeyUnreadable();

            // If two nodes do this at once, both then read the first one's key.
            await WriteAsync(
                    $"INSERT INTO {table}(number, data) VALUES(@number, @data) ON CONFLICT DO NOTHING",
                    rows.Count + 1,
                    box.Encrypt(Generate())
                )
                .ConfigureAwait(false);
            rows = await ReadAsync().ConfigureAwait(false);
        }

        foreach (var (number, data) in rows)
        {
            if (box.Decrypt(data) is not var (text, isCurrent))
                continue;
            if (!isCurrent)
                await WriteAsync($"UPDATE {table} SET data = @data WHERE number = @number", number, box.Encrypt(text))
                    .ConfigureAwait(false);
            return new(number, text.Split(' ')[0], text.Split(' ')[1]);
        }

        throw new InvalidOperationException("A node with another Cluster:Secret has just created the key for pushes.");

        Task<List<(long Number, string Data)>> ReadAsync() =>
            node.AdminConnection.ReadAsync(db =>
                db.ReadAsync(row => (row.GetInt64(0), row.GetString(1)), $"SELECT * FROM {table} ORDER BY number")
            );
    }

    private Task WriteAsync(string sql, long number, string data) =>
        node.AdminConnection.TransactAsync(db => db.RunAsync(sql, ("number", number), ("data", data)));
}

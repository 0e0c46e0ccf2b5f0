using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Which cluster has written an object, and may delete it. A copy of the database names the same objects, but must leave them
/// alone.
/// </summary>
/// <remarks>
/// An owner is a database's identity, its <i>origin</i>, together with a fingerprint of <c>Cluster:Secret</c>, its <i>seal</i>. A dump
/// has another origin. A disk snapshot has the same, but runs as a cluster of its own only with another secret. An owner
/// whose time is 0 is <i>unsealed</i>: the tool could not know the secret or the SQLite file's path, and the next node sets both.
/// </remarks>
internal sealed class FileOwners(FileTables tables)
{
    private volatile Self? _self;

    /// <summary>The node's secrets, the one in use first. If the tool has none, it takes the seal of the node that started last.</summary>
    public IReadOnlyList<string>? Secrets { get; set; }

    /// <summary>False in the tool.</summary>
    public bool IsNode { get; set; }

    /// <summary>Run by a restore, which makes a copy even in the original's place.</summary>
    public static string DisownAll(StoreAddress store) =>
        $"UPDATE {store.Table(FileTables.OwnersName)} SET origin = ''";

    /// <summary>The condition that the column names this cluster, with its parameters. It writes nothing.</summary>
    public async Task<(string Sql, (string, object)[] Values)> IsOwnAsync(string column)
    {
        var self = await SelfAsync().ConfigureAwait(false);
        var hasSeal = tables.Store.Sql.Among("seal", "seals");
        var isUnsealed = tables.Store.IsPostgres ? "at = 0 AND origin = @origin" : "at = 0 AND origin <> ''";
        return (
            $"{column} IN (SELECT id FROM {tables.Owners} WHERE (origin = @origin AND {hasSeal}) OR ({isUnsealed}))",
            [("origin", self.Origin), ("seals", tables.Store.Sql.List(self.Seals))]
        );
    }

    /// <summary>Returns the owner of new objects. While the secret is rotated, it gives the cluster's owners the new seal.</summary>
    public async Task<string> ClaimAsync()
    {
        var self = await SelfAsync().ConfigureAwait(false);
        if (self.Claimed is { } claimed)
            return claimed;
        var id = RandomNumberGenerator.GetHexString(32, lowercase: true);
        var (isOwn, values) = await IsOwnAsync("id").ConfigureAwait(false);
        var now = tables.Store.Sql.NowMs;
        var maySeal = IsNode ? isOwn : $"{isOwn} AND at > 0";
        await tables
            .WriteAsync([
                new(
                    $"UPDATE {tables.Owners} SET origin = @origin, seal = @seal, at = {now} WHERE {maySeal}",
                    [.. values, ("seal", self.Seals[0])]
                ),
                new(
                    $"""
                    INSERT INTO {tables.Owners}(id, origin, seal, at)
                    SELECT @id, @origin, @seal, {(
                        self.IsCertain ? now : "0"
                    )} WHERE NOT EXISTS (SELECT 1 FROM {tables.Owners} WHERE {isOwn})
                    """,
                    [.. values, ("id", id), ("seal", self.Seals[0])]
                ),
            ])
            .ConfigureAwait(false);
        var own = await tables
            .ReadAsync($"SELECT min(id) FROM {tables.Owners} WHERE {isOwn}", row => row.GetString(0), values)
            .ConfigureAwait(false);
        return self.Claimed = own[0];
    }

    /// <summary>Ends a restore, which cannot know the nodes' secret: it may have been rotated or lost since the backup.</summary>
    public async Task UnsealAsync()
    {
        var (isOwn, values) = await IsOwnAsync("id").ConfigureAwait(false);
        await tables.WriteAsync($"UPDATE {tables.Owners} SET at = 0 WHERE {isOwn}", values).ConfigureAwait(false);
    }

    /// <summary>Whether the database comes from another cluster, which may still use the same stores, and has not adopted them.</summary>
    public async Task<bool> HasForeignAsync()
    {
        var (isOwn, values) = await IsOwnAsync("id").ConfigureAwait(false);
        return await tables
            .ReadAsync($"SELECT 1 FROM {tables.Owners} WHERE NOT {isOwn}", _ => true, values)
            .ConfigureAwait(false)
            is not [];
    }

    /// <summary>Whether it names objects of such a cluster in that store.</summary>
    public async Task<bool> HasForeignInAsync(string store)
    {
        var (isOwn, values) = await IsOwnAsync("owner").ConfigureAwait(false);
        return await tables
            .ReadAsync(
                $"SELECT 1 FROM {tables.Objects} WHERE store = @store AND NOT {isOwn} LIMIT 1",
                _ => true,
                [.. values, ("store", store)]
            )
            .ConfigureAwait(false)
            is not [];
    }

    /// <summary>Whether the tool has a secret that no node of this database uses, so that what it wrote would be nobody's.</summary>
    public async Task<bool> IsSecretUnknownAsync()
    {
        if (Secrets is null)
            return false;
        var self = await SelfAsync().ConfigureAwait(false);
        var seals = await tables
            .ReadAsync(
                $"""
                SELECT seal FROM {tables.Owners}
                WHERE origin = @origin AND at > 0 AND seal <> '' AND EXISTS (SELECT 1 FROM {tables.Markers})
                """,
                row => row.GetString(0),
                ("origin", self.Origin)
            )
            .ConfigureAwait(false);
        return seals.Count > 0 && !seals.Intersect(self.Seals).Any();
    }

    /// <summary>Makes all objects this cluster's.</summary>
    public async Task AdoptAllAsync()
    {
        var self = await SelfAsync().ConfigureAwait(false);
        var at =
            tables.Store.IsPostgres ? "at"
            : self.IsCertain ? tables.Store.Sql.NowMs
            : "0";
        await tables
            .WriteAsync(
                $"UPDATE {tables.Owners} SET origin = @origin, seal = @seal, at = {at}",
                ("origin", self.Origin),
                ("seal", self.Seals[0])
            )
            .ConfigureAwait(false);
    }

    /// <summary>Slow, so that the table does not help to guess a weak secret.</summary>
    private static string SealOf(string secret) =>
        Convert.ToHexStringLower(DerivedKeys.Of(secret, "actorcluster file owner", 10_000, 8).AsSpan());

    private async Task<Self> SelfAsync()
    {
        if (_self is { } known)
            return known;
        var place = await HostException
            .OfStoreAsync(async () =>
            {
                await using var db = await tables.Store.OpenAsync(SessionKind.Prompt).ConfigureAwait(false);
                return IsNode
                    ? new ServedPlace(
                        await tables.Store.Engine.IdentityAsync(db, tables.Store).ConfigureAwait(false),
                        IsCertain: true
                    )
                    : await ServedPlace.ReadAsync(db, tables.Store).ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        var seals = Secrets?.Select(SealOf)
            ?? await tables
                .ReadAsync($"SELECT seal FROM {tables.Owners} ORDER BY at DESC LIMIT 1", row => row.GetString(0))
                .ConfigureAwait(false);
        return _self = new Self(place.Identity, place.IsCertain, [.. seals.DefaultIfEmpty("")]); // A cluster may have no secret.
    }

    private sealed record Self(string Origin, bool IsCertain, List<string> Seals)
    {
        public string? Claimed { get; set; }
    }
}

using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Records which cluster wrote an object and may therefore delete it. A copy of the database refers to the same objects
/// as the original, but must not delete them.
/// </summary>
/// <remarks>
/// An owner consists of an <i>origin</i>, which is the database's identity, and a <i>seal</i>, which is a fingerprint
/// of <c>Cluster:Secret</c>. Both must match, so that both kinds of copy are detected: a restored dump has a different
/// origin, and a disk snapshot, which has the same origin, can only run as a separate cluster with a different secret.
/// The column <c>at</c> is the time of sealing. It is 0 for an <i>unsealed</i> owner, which the CLI writes when it
/// cannot know the nodes' secret or their path to the SQLite file. The next node that starts fills in its own origin
/// and seal.
/// </remarks>
internal sealed class FileOwners(FileTables tables)
{
    /// <summary>
    /// The row in <see cref="FileTables.Markers"/> with the origin that has last adopted the objects.
    /// </summary>
    private const string AdopterRow = "adopted by";

    private volatile OwnerIdentity? _self;

    /// <summary>
    /// The cluster's secrets, the current one first. Null if the CLI was given none; it then uses the seal of the node
    /// that started last.
    /// </summary>
    public IReadOnlyList<string>? Secrets { get; set; }

    /// <summary>True on a node, and false in the CLI.</summary>
    public bool IsNode { get; set; }

    /// <summary>
    /// Returns the SQL that clears the origin of all owners, so that no existing object counts as this cluster's. A
    /// restore runs it, because a restored database is a copy even if it takes the original's place.
    /// </summary>
    public static string DisownAll(StoreAddress store) =>
        $"UPDATE {store.Table(FileTables.OwnersName)} SET origin = ''";

    /// <summary>
    /// Returns the SQL condition, with its parameters, that an owner column refers to this cluster. It writes nothing.
    /// </summary>
    public async Task<(string Sql, (string, object)[] Values)> OwnedConditionAsync(string column)
    {
        var self = await GetIdentityAsync().ConfigureAwait(false);
        var hasSeal = tables.Store.Sql.Among("seal", "seals");
        // An unsealed owner (at = 0) matches any seal. On SQLite it also matches any origin that a restore has not
        // cleared, because the CLI that wrote it may have reached the file by another path than the nodes.
        var isUnsealed = tables.Store.IsPostgres ? "at = 0 AND origin = @origin" : "at = 0 AND origin <> ''";
        return (
            $"{column} IN (SELECT id FROM {tables.Owners} "
                + $"WHERE (origin = @origin AND {hasSeal}) OR ({isUnsealed}))",
            [("origin", self.Origin), ("seals", tables.Store.Sql.List(self.Seals))]
        );
    }

    /// <summary>
    /// Returns the owner id for new objects, and creates the owner if necessary. During a secret rotation, it gives
    /// this cluster's owners the new seal.
    /// </summary>
    public async Task<string> ClaimAsync()
    {
        var self = await GetIdentityAsync().ConfigureAwait(false);
        if (self.ClaimedOwnerId is { } claimed)
            return claimed;
        var id = RandomNumberGenerator.GetHexString(32, lowercase: true);
        var (isOwn, values) = await OwnedConditionAsync("id").ConfigureAwait(false);
        var now = tables.Store.Sql.NowMs;
        var maySeal = IsNode ? isOwn : $"{isOwn} AND at > 0";
        var sealedAt = self.IsCertain ? now : "0";
        await tables
            .WriteAsync([
                new(
                    $"UPDATE {tables.Owners} SET origin = @origin, seal = @seal, at = {now} WHERE {maySeal}",
                    [.. values, ("seal", self.Seals[0])]
                ),
                new(
                    $"""
                    INSERT INTO {tables.Owners}(id, origin, seal, at)
                    SELECT @id, @origin, @seal, {sealedAt}
                    WHERE NOT EXISTS (SELECT 1 FROM {tables.Owners} WHERE {isOwn})
                    """,
                    [.. values, ("id", id), ("seal", self.Seals[0])]
                ),
            ])
            .ConfigureAwait(false);
        var own = await tables
            .ReadAsync($"SELECT min(id) FROM {tables.Owners} WHERE {isOwn}", row => row.GetString(0), values)
            .ConfigureAwait(false);
        return self.ClaimedOwnerId = own[0];
    }

    /// <summary>
    /// Unseals this cluster's owners at the end of a restore. A restore cannot know the nodes' secret, which may have
    /// been rotated or lost since the backup.
    /// </summary>
    public async Task UnsealAsync()
    {
        var (isOwn, values) = await OwnedConditionAsync("id").ConfigureAwait(false);
        await tables.WriteAsync($"UPDATE {tables.Owners} SET at = 0 WHERE {isOwn}", values).ConfigureAwait(false);
    }

    /// <summary>
    /// Returns whether the database was copied from another cluster and has not adopted that cluster's objects. The
    /// other cluster may still use the same stores.
    /// </summary>
    public async Task<bool> HasForeignAsync()
    {
        var (isOwn, values) = await OwnedConditionAsync("id").ConfigureAwait(false);
        return await tables
            .ReadAsync($"SELECT 1 FROM {tables.Owners} WHERE NOT {isOwn}", _ => true, values)
            .ConfigureAwait(false)
            is not [];
    }

    /// <summary>Returns whether the database refers to objects of another cluster in the given store.</summary>
    public async Task<bool> HasForeignInAsync(string store)
    {
        var (isOwn, values) = await OwnedConditionAsync("owner").ConfigureAwait(false);
        return await tables
            .ReadAsync(
                $"SELECT 1 FROM {tables.Objects} WHERE store = @store AND NOT {isOwn} LIMIT 1",
                _ => true,
                [.. values, ("store", store)]
            )
            .ConfigureAwait(false)
            is not [];
    }

    /// <summary>
    /// Returns whether the CLI was given a secret that no node of this database uses. Objects that it wrote would then
    /// belong to no cluster.
    /// </summary>
    public async Task<bool> IsSecretUnknownAsync()
    {
        if (Secrets is null)
            return false;
        var self = await GetIdentityAsync().ConfigureAwait(false);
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

    /// <summary>Makes this cluster the owner of all objects.</summary>
    public async Task AdoptAllAsync()
    {
        var self = await GetIdentityAsync().ConfigureAwait(false);
        // The time of sealing: PostgreSQL keeps it. On SQLite, the owners become unsealed (0) if this process cannot be
        // sure that the nodes see the same origin.
        var at =
            tables.Store.IsPostgres ? "at"
            : self.IsCertain ? tables.Store.Sql.NowMs
            : "0";
        await tables
            .WriteAsync([
                new(
                    $"UPDATE {tables.Owners} SET origin = @origin, seal = @seal, at = {at}",
                    ("origin", self.Origin),
                    ("seal", self.Seals[0])
                ),
                new(
                    $"""
                    INSERT INTO {tables.Markers}(store, marker) VALUES('{AdopterRow}', @origin)
                    ON CONFLICT (store) DO UPDATE SET marker = @origin
                    """,
                    ("origin", self.Origin)
                ),
            ])
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Returns whether an operator has confirmed that the database, where it is now, replaces its original.
    /// </summary>
    public async Task<bool> HasAdoptedAsync() =>
        await tables
            .ReadAsync(
                $"SELECT 1 FROM {tables.Markers} WHERE store = '{AdopterRow}' AND marker = @origin",
                _ => true,
                ("origin", (await GetIdentityAsync().ConfigureAwait(false)).Origin)
            )
            .ConfigureAwait(false)
            is [_];

    /// <summary>
    /// Reads the origin again, and returns it. It changes if PostgreSQL is upgraded under a running node.
    /// </summary>
    public async Task<string> RefreshOriginAsync()
    {
        var origin = (await ReadPlaceAsync().ConfigureAwait(false)).Identity;
        if (_self?.Origin != origin)
            _self = null;
        return origin;
    }

    /// <summary>
    /// Derives the seal of a secret. The derivation is deliberately slow, so that the table does not help an attacker
    /// to guess a weak secret.
    /// </summary>
    private static string DeriveSeal(string secret) =>
        Convert.ToHexStringLower(DerivedKeys.Get(secret, "actorcluster file owner", 10_000, 8).AsSpan());

    private async Task<OwnerIdentity> GetIdentityAsync()
    {
        if (_self is { } known)
            return known;
        var place = await ReadPlaceAsync().ConfigureAwait(false);
        var seals = Secrets?.Select(DeriveSeal)
            ?? await tables
                .ReadAsync($"SELECT seal FROM {tables.Owners} ORDER BY at DESC LIMIT 1", row => row.GetString(0))
                .ConfigureAwait(false);
        // The seal of a cluster without a secret is the empty string.
        return _self = new OwnerIdentity(place.Identity, place.IsCertain, [.. seals.DefaultIfEmpty("")]);
    }

    private Task<ServedIdentity> ReadPlaceAsync() =>
        CallFailedException.OfStoreAsync(async () =>
        {
            await using var db = await tables.Store.OpenAsync(SessionKind.ShortStatements).ConfigureAwait(false);
            return IsNode
                ? new ServedIdentity(
                    await tables.Store.Engine.IdentityAsync(db, tables.Store).ConfigureAwait(false),
                    IsCertain: true
                )
                : await ServedIdentity.ReadAsync(db, tables.Store).ConfigureAwait(false);
        });

    /// <summary>The identity of this process as an owner.</summary>
    /// <param name="Origin">The database's identity.</param>
    /// <param name="IsCertain">False if the CLI cannot be sure that the nodes see the same origin.</param>
    /// <param name="Seals">The seals that count as this cluster's, the current one first.</param>
    private sealed record OwnerIdentity(string Origin, bool IsCertain, List<string> Seals)
    {
        public string? ClaimedOwnerId { get; set; }
    }
}

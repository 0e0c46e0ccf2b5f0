using System.Security.Cryptography;
using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Stores the sessions that sign-in cookies refer to. A session is valid while its account has the credential with
/// which the session began.
/// </summary>
/// <remarks>
/// The credential is the password hash, or the OpenID subject. Deleting an account, recreating it or clearing its
/// password therefore ends its sessions, even if an operator does so with SQL.
/// </remarks>
internal sealed class SessionTable(SampleStore store, TimeProvider time)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(14);

    /// <summary>
    /// Creates the tables. Times are Unix seconds. A session that was signed out has an empty credential.
    /// </summary>
    public static readonly string[] CreateTablesSql =
    [
        "CREATE TABLE IF NOT EXISTS sample_session"
            + "(id TEXT PRIMARY KEY, name TEXT NOT NULL, credential TEXT NOT NULL, expires BIGINT NOT NULL)",
        // Nothing reads this table. A running node of the release before writes to it, so it cannot be dropped yet.
        "CREATE TABLE IF NOT EXISTS sample_credential"
            + "(name TEXT PRIMARY KEY, credential TEXT NOT NULL, since BIGINT NOT NULL)",
    ];

    /// <summary>Creates the table with the user agent and the address from which each session began.</summary>
    public const string CreateDeviceTableSql =
        "CREATE TABLE IF NOT EXISTS sample_device(id TEXT PRIMARY KEY, agent TEXT NOT NULL, address TEXT NOT NULL)";

    private const int ListedMax = 100;
    private const string Credential = "coalesce(password, subject, '')";
    private const int IdsPerRead = 500;

    /// <summary>Starts a session and returns its id. It also deletes expired sessions.</summary>
    /// <param name="name">The account's name.</param>
    /// <param name="password">
    /// The hash that was verified, so that a concurrent password reset also ends this session; null for an OpenID
    /// account.
    /// </param>
    /// <param name="device">The device to show in the user's list of sessions.</param>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public string Begin(string name, string? password, (string Agent, string Address) device)
    {
        var id = RandomNumberGenerator.GetHexString(32, lowercase: true);
        var now = time.GetUtcNow();
        using var db = store.Open();
        db.Begin();
        // A row is kept one day longer than its cookie, because each node checks the cookie's expiry with its own
        // clock.
        var cutoff = ("old", (object)now.AddDays(-1).ToUnixTimeSeconds());
        db.Run("DELETE FROM sample_device WHERE id IN (SELECT id FROM sample_session WHERE expires < @old)", cutoff);
        db.Run("DELETE FROM sample_session WHERE expires < @old", cutoff);
        db.Run(
            "INSERT INTO sample_device(id, agent, address) VALUES(@id, @agent, @address)",
            ("id", id),
            ("agent", device.Agent),
            ("address", device.Address)
        );
        db.Run(
            $"""
            INSERT INTO sample_session(id, name, credential, expires)
            SELECT @id, name, {(password is null ? "subject" : "@password")}, @expires
            FROM sample_account
            WHERE name = @name
            """,
            ("id", id),
            ("name", name),
            ("password", password ?? ""),
            ("expires", (now + Lifetime).ToUnixTimeSeconds())
        );
        db.Commit();
        return id;
    }

    /// <summary>Ends a session.</summary>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public void End(string id)
    {
        using var db = store.Open();
        db.Run("UPDATE sample_session SET credential = '' WHERE id = @id", ("id", id));
    }

    /// <summary>
    /// Ends one session of a user. If <paramref name="id"/> is null, ends all except the current one.
    /// </summary>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public void EndOwn(string name, string? id, string current)
    {
        using var db = store.Open();
        db.Run(
            $"UPDATE sample_session SET credential = '' WHERE name = @name AND id {(id is null ? "<>" : "=")} @id",
            ("name", name),
            ("id", id ?? current)
        );
    }

    /// <summary>Returns a user's valid sessions, newest first.</summary>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public List<SessionView> ListValid(string name, string current)
    {
        using var db = store.Open();
        return db.Read(
            row => new SessionView(
                row.GetString(0),
                // The table stores only the expiry, from which the start time in milliseconds is derived.
                (row.GetInt64(1) - (long)Lifetime.TotalSeconds) * 1_000,
                row.GetString(2),
                row.GetString(3),
                row.GetString(0) == current
            ),
            $"""
            SELECT s.id, s.expires, coalesce(d.agent, ''), coalesce(d.address, '')
            FROM sample_session s JOIN sample_account a ON a.name = s.name LEFT JOIN sample_device d ON d.id = s.id
            WHERE s.name = @name AND s.expires > @now AND credential <> '' AND credential = {Credential}
            ORDER BY s.expires DESC
            LIMIT {ListedMax}
            """,
            ("name", name),
            ("now", time.GetUtcNow().ToUnixTimeSeconds())
        );
    }

    /// <summary>
    /// Returns whether each session is valid, by id. Sessions that are not in the database are omitted.
    /// </summary>
    /// <exception cref="System.Data.Common.DbException">The database is unavailable.</exception>
    public async Task<Dictionary<string, bool>> ReadAsync(IEnumerable<string> ids)
    {
        var found = new Dictionary<string, bool>(StringComparer.Ordinal);
        foreach (var batch in ids.Chunk(IdsPerRead))
        {
            var statement = new StoreStatement(
                $"""
                SELECT id,
                    CASE WHEN credential <> '' AND credential = {Credential} AND coalesce(is_locked, 0) = 0
                        THEN 1 ELSE 0 END
                FROM sample_session s
                LEFT JOIN sample_account a ON a.name = s.name
                LEFT JOIN sample_profile p ON p.name = s.name
                WHERE id IN ({string.Join(", ", batch.Select((_, i) => $"@id{i}"))})
                """,
                [.. batch.Select((id, i) => ($"id{i}", (object)id))]
            );
            var rows = await store.Reader.ReadAsync(statement, row => (row.GetString(0), row.GetInt32(1) == 1));
            foreach (var (id, isValid) in rows)
                found[id] = isValid;
        }

        return found;
    }

    /// <summary>
    /// Ends all sessions of an account. This is needed where the credential does not change, such as when an admin
    /// locks the account or a deleted OpenID account is recreated.
    /// </summary>
    public static void EndAll(SampleConnection db, string name) =>
        db.Run("UPDATE sample_session SET credential = '' WHERE name = @name", ("name", name));

    /// <summary>
    /// Keeps the session from which the password was changed valid, by replacing its credential:
    /// <paramref name="before"/> is the old password hash, and <paramref name="after"/> the new one.
    /// </summary>
    public static void Keep(SampleConnection db, string id, string before, string after) =>
        db.Run(
            "UPDATE sample_session SET credential = @after WHERE id = @id AND credential = @before",
            ("id", id),
            ("before", before),
            ("after", after)
        );

    /// <summary>Keeps an account's sessions valid after its password was rehashed with stronger parameters.</summary>
    public static void UpdateHash(SampleConnection db, string name, string before, string after)
    {
        db.Run(
            "UPDATE sample_session SET credential = @after WHERE name = @name AND credential = @before",
            ("name", name),
            ("before", before),
            ("after", after)
        );
    }
}

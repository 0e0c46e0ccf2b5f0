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
        // Cookies from release 0.2.0 contain no session id. Such a cookie is valid if it was issued after the account
        // got its current credential, and this table records that time.
        "CREATE TABLE IF NOT EXISTS sample_credential"
            + "(name TEXT PRIMARY KEY, credential TEXT NOT NULL, since BIGINT NOT NULL)",
        $"INSERT INTO sample_credential SELECT name, {Credential}, 0 FROM sample_account "
            + "WHERE TRUE ON CONFLICT DO NOTHING",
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
            "INSERT INTO sample_device VALUES(@id, @agent, @address)",
            ("id", id),
            ("agent", device.Agent),
            ("address", device.Address)
        );
        db.Run(
            $"""
            INSERT INTO sample_session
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

    /// <summary>
    /// Creates a session for a cookie from release 0.2.0, whose cookies have no session id. It does nothing if the
    /// cookie has had a session before, or if the account was reset after the cookie was issued.
    /// </summary>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public void AdoptLegacyCookie(string id, string name, DateTimeOffset issued)
    {
        using var db = store.Open();
        db.Begin();
        RecordCredential(db, name, since: 0, time.GetUtcNow());
        db.Run(
            """
            INSERT INTO sample_session
            SELECT @id, name, credential, @expires
            FROM sample_credential
            WHERE name = @name AND since < @issued
            ON CONFLICT DO NOTHING
            """,
            ("id", id),
            ("name", name),
            ("issued", issued.ToUnixTimeSeconds()),
            ("expires", (issued + Lifetime).ToUnixTimeSeconds())
        );
        db.Commit();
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

    /// <summary>Records an account's current credential, and the time from which it applies.</summary>
    /// <param name="db">A connection with an open transaction.</param>
    /// <param name="name">The account's name.</param>
    /// <param name="since">The time to store, in Unix seconds, if the account has no record yet.</param>
    /// <param name="now">The time to store if the existing record has a different credential.</param>
    public static void RecordCredential(SampleConnection db, string name, long since, DateTimeOffset now) =>
        db.Run(
            $"""
            INSERT INTO sample_credential SELECT name, {Credential}, @since FROM sample_account WHERE name = @name
            ON CONFLICT (name) DO UPDATE SET credential = excluded.credential, since = @now
            WHERE sample_credential.credential <> excluded.credential
            """,
            ("name", name),
            ("since", since),
            ("now", now.ToUnixTimeSeconds())
        );

    /// <summary>
    /// Ends all sessions of an account. This is needed where the credential does not change, such as when an admin
    /// locks the account or a deleted OpenID account is recreated.
    /// </summary>
    public static void EndAll(SampleConnection db, string name, DateTimeOffset now)
    {
        db.Run("UPDATE sample_session SET credential = '' WHERE name = @name", ("name", name));
        db.Run(
            "UPDATE sample_credential SET since = @now WHERE name = @name",
            ("name", name),
            ("now", now.ToUnixTimeSeconds())
        );
    }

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
        foreach (var table in (string[])["sample_session", "sample_credential"])
            db.Run(
                $"UPDATE {table} SET credential = @after WHERE name = @name AND credential = @before",
                ("name", name),
                ("before", before),
                ("after", after)
            );
    }
}

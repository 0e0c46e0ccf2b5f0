using System.Security.Cryptography;
using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>The sign-ins that cookies stand for. A session lasts while its account has the credential that it began with.</summary>
/// <remarks>
/// The credential is the password's hash, or the subject of an OpenID provider. So deleting an account, making it again and emptying its password all
/// end its sessions, also when an operator does that by SQL.
/// </remarks>
internal sealed class SessionTable(SampleStore store, TimeProvider time)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(14);

    /// <summary>Times are seconds since 1970. A session that was signed out has an empty credential.</summary>
    public static readonly string[] Statements =
    [
        "CREATE TABLE IF NOT EXISTS sample_session(id TEXT PRIMARY KEY, name TEXT NOT NULL, credential TEXT NOT NULL, expires BIGINT NOT NULL)",
        // Cookies of 54aa57a name no session. They are good if they were issued after the account got its present credential.
        "CREATE TABLE IF NOT EXISTS sample_credential(name TEXT PRIMARY KEY, credential TEXT NOT NULL, since BIGINT NOT NULL)",
        $"INSERT INTO sample_credential SELECT name, {Credential}, 0 FROM sample_account WHERE TRUE ON CONFLICT DO NOTHING",
    ];

    /// <summary>From where a session began.</summary>
    public const string Devices =
        "CREATE TABLE IF NOT EXISTS sample_device(id TEXT PRIMARY KEY, agent TEXT NOT NULL, address TEXT NOT NULL)";

    private const int ListedMax = 100;
    private const string Credential = "coalesce(password, subject, '')";
    private const int IdsPerRead = 500;

    /// <summary>Returns the id of a new session.</summary>
    /// <param name="name">Of the account.</param>
    /// <param name="password">The hash that was verified, so that a reset in between is not missed; null for an OpenID account.</param>
    /// <param name="device">Shown to the user in the list of their sessions.</param>
    /// <exception cref="IOException">The database does not answer.</exception>
    public string Begin(string name, string? password, (string Agent, string Address) device)
    {
        var id = RandomNumberGenerator.GetHexString(32, lowercase: true);
        var now = time.GetUtcNow();
        using var db = store.Open();
        db.Begin();
        // A day later than the cookie, whose expiry each node judges by its own clock.
        var old = ("old", (object)now.AddDays(-1).ToUnixTimeSeconds());
        db.Run("DELETE FROM sample_device WHERE id IN (SELECT id FROM sample_session WHERE expires < @old)", old);
        db.Run("DELETE FROM sample_session WHERE expires < @old", old);
        db.Run(
            "INSERT INTO sample_device VALUES(@id, @agent, @address)",
            ("id", id),
            ("agent", device.Agent),
            ("address", device.Address)
        );
        db.Run(
            $"INSERT INTO sample_session SELECT @id, name, {(password is null ? "subject" : "@password")}, @expires FROM sample_account WHERE name = @name",
            ("id", id),
            ("name", name),
            ("password", password ?? ""),
            ("expires", (now + Lifetime).ToUnixTimeSeconds())
        );
        db.Commit();
        return id;
    }

    /// <summary>Gives a cookie of 54aa57a a session, unless it has had one, or its account was reset since it was issued.</summary>
    /// <exception cref="IOException">The database does not answer.</exception>
    public void Adopt(string id, string name, DateTimeOffset issued)
    {
        using var db = store.Open();
        db.Begin();
        NoteCredential(db, name, since: 0, time.GetUtcNow());
        db.Run(
            "INSERT INTO sample_session SELECT @id, name, credential, @expires FROM sample_credential "
                + "WHERE name = @name AND since < @issued ON CONFLICT DO NOTHING",
            ("id", id),
            ("name", name),
            ("issued", issued.ToUnixTimeSeconds()),
            ("expires", (issued + Lifetime).ToUnixTimeSeconds())
        );
        db.Commit();
    }

    /// <exception cref="IOException">The database does not answer.</exception>
    public void End(string id)
    {
        using var db = store.Open();
        db.Run("UPDATE sample_session SET credential = '' WHERE id = @id", ("id", id));
    }

    /// <summary>Ends one session of a user, or with a null id all but the current one.</summary>
    /// <exception cref="IOException">The database does not answer.</exception>
    public void EndOwn(string name, string? id, string current)
    {
        using var db = store.Open();
        db.Run(
            $"UPDATE sample_session SET credential = '' WHERE name = @name AND id {(id is null ? "<>" : "=")} @id",
            ("name", name),
            ("id", id ?? current)
        );
    }

    /// <summary>A user's sessions that last, the newest first.</summary>
    /// <exception cref="IOException">The database does not answer.</exception>
    public List<SessionView> Of(string name, string current)
    {
        using var db = store.Open();
        return db.Read(
            row => new SessionView(
                row.GetString(0),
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

    /// <summary>Whether each of these sessions lasts. One that the database does not have is left out.</summary>
    /// <exception cref="System.Data.Common.DbException">The database does not answer.</exception>
    public async Task<Dictionary<string, bool>> ReadAsync(IEnumerable<string> ids)
    {
        var found = new Dictionary<string, bool>(StringComparer.Ordinal);
        foreach (var some in ids.Chunk(IdsPerRead))
        {
            var statement = new StoreStatement(
                $"""
                SELECT id, CASE WHEN credential <> '' AND credential = {Credential} AND coalesce(is_locked, 0) = 0 THEN 1 ELSE 0 END
                FROM sample_session s LEFT JOIN sample_account a ON a.name = s.name LEFT JOIN sample_profile p ON p.name = s.name
                WHERE id IN ({string.Join(", ", some.Select((_, i) => $"@id{i}"))})
                """,
                [.. some.Select((id, i) => ($"id{i}", (object)id))]
            );
            foreach (
                var (id, lasts) in await store.Reader.ReadAsync(statement, row =>
                    (row.GetString(0), row.GetInt32(1) == 1)
                )
            )
                found[id] = lasts;
        }

        return found;
    }

    /// <summary>Records an account's present credential.</summary>
    /// <param name="db">In a transaction.</param>
    /// <param name="name">Of the account.</param>
    /// <param name="since">For a name that has no record.</param>
    /// <param name="now">For one whose record has another credential.</param>
    public static void NoteCredential(SampleSession db, string name, long since, DateTimeOffset now) =>
        db.Run(
            $"""
            INSERT INTO sample_credential SELECT name, {Credential}, @since FROM sample_account WHERE name = @name
            ON CONFLICT (name) DO UPDATE SET credential = excluded.credential, since = @now WHERE sample_credential.credential <> excluded.credential
            """,
            ("name", name),
            ("since", since),
            ("now", now.ToUnixTimeSeconds())
        );

    /// <summary>Ends sessions whose credential stays the same, as after a lock, or when a deleted OpenID account is made again.</summary>
    public static void EndAll(SampleSession db, string name, DateTimeOffset now)
    {
        db.Run("UPDATE sample_session SET credential = '' WHERE name = @name", ("name", name));
        db.Run(
            "UPDATE sample_credential SET since = @now WHERE name = @name",
            ("name", name),
            ("now", now.ToUnixTimeSeconds())
        );
    }

    /// <summary>Lets the session that has changed the password go on.</summary>
    public static void Keep(SampleSession db, string id, string before, string after) =>
        db.Run(
            "UPDATE sample_session SET credential = @after WHERE id = @id AND credential = @before",
            ("id", id),
            ("before", before),
            ("after", after)
        );

    /// <summary>The same password has a stronger hash now: its sessions go on.</summary>
    public static void Rehashed(SampleSession db, string name, string before, string after)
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

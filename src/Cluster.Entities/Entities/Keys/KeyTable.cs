using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>The tables by which entities are found.</summary>
/// <remarks>
/// <c>ac_entity_key</c> has a row for each key of each entity. <c>ac_entity_keyed</c> has the event as of which an
/// entity's keys were written, and lists under the empty kind those kinds whose newest host names owners.
/// <c>ac_entity_index</c> belongs to <see cref="KeyIndex"/>.
/// </remarks>
internal sealed class KeyTable(StoreAddress store)
{
    public const string Keys = "ac_entity_key";
    public const string Indexes = "ac_entity_index";
    private const string Keyed = "ac_entity_keyed";

    /// <summary>
    /// Marks an entity that a rebuild could not read. Its next commit or its deletion replaces this key.
    /// </summary>
    private const string UnreadableKey = "\u0002";

    private readonly string _keys = store.Table(Keys);
    private readonly string _keyed = store.Table(Keyed);

    /// <summary>
    /// For a row of <see cref="Indexes"/>, the SQL that counts its entities which a rebuild could not read.
    /// </summary>
    public string UnreadableCount =>
        $"(SELECT count(*) FROM {_keys} u WHERE u.name = '{UnreadableKey}' AND u.kind = {Indexes}.kind)";

    /// <summary>
    /// The query for the kinds whose owners may be unknown: their rebuild has not ended, or could not read an entity.
    /// Its second column counts the unreadable entities.
    /// </summary>
    public StoreStatement KindsWithUnknownOwners =>
        new(
            $"""
            SELECT kind, {UnreadableCount} FROM {store.Table(Indexes)}
            WHERE version LIKE '%{EntityKind.WithOwners}' AND (position < target OR {UnreadableCount} > 0)
            UNION SELECT id, 0 FROM {_keyed} k
            WHERE k.kind = '' AND NOT EXISTS (SELECT 1 FROM {store.Table(Indexes)} i WHERE i.kind = k.id)
            """
        );

    public static IReadOnlyList<string> Statements(StoreAddress store)
    {
        var text = $"TEXT{store.Sql.Bytewise} NOT NULL";
        return
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Keys)}(
                    name {text}, kind {text}, id {text}, PRIMARY KEY(name, kind, id), UNIQUE(id, kind, name))
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Keyed)}(
                    kind {text}, id {text}, seq BIGINT NOT NULL, PRIMARY KEY(kind, id))
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Indexes)}(
                    kind TEXT PRIMARY KEY, version TEXT NOT NULL, position BIGINT NOT NULL, target BIGINT NOT NULL)
                """,
        ];
    }

    /// <summary>Returns the key of a user's entities. The application's keys have no control characters.</summary>
    public static string OwnerKey(string user) => $"\u0001{user}";

    /// <summary>
    /// Returns the statement that records that a user's erasure has kept an entity. The row has no kind, and the
    /// entity's <see cref="EffectAddress"/> as its id, so that it outlasts the entity's own keys.
    /// </summary>
    public StoreStatement MarkKept(string entity, string user) =>
        new(
            $"INSERT INTO {_keys}(name, kind, id) VALUES(@user, '', @id) ON CONFLICT DO NOTHING",
            ("user", user),
            ("id", entity)
        );

    /// <summary>Returns the statement that records whether a kind has owners, which outlasts its nodes.</summary>
    public StoreStatement RecordOwners(EntityKind kind) =>
        new(
            kind.HasOwners
                ? $"INSERT INTO {_keyed}(kind, id, seq) VALUES('', @kind, 0) ON CONFLICT DO NOTHING"
                : $"DELETE FROM {_keyed} WHERE kind = '' AND id = @kind",
            ("kind", kind.Name)
        );

    public StoreStatement FindKept(string entity, string user) =>
        new($"SELECT 1 FROM {_keys} WHERE name = @user AND kind = '' AND id = @id", ("user", user), ("id", entity));

    /// <summary>Like <see cref="Replace"/>, but adds the mark of an unreadable entity to its old keys.</summary>
    public StoreStatement[] MarkUnreadable(string kind, string id, long seq, string rebuild)
    {
        var (locking, _, add) = Change(kind, id, seq, [UnreadableKey], rebuild);
        return [locking, add];
    }

    /// <summary>
    /// Returns the statement that removes the marks of an earlier rebuild, unless the next has begun.
    /// </summary>
    public StoreStatement ForgetUnreadable(string kind) =>
        new(
            $"""
            DELETE FROM {_keys}
            WHERE name = '{UnreadableKey}' AND kind = @kind
                AND NOT EXISTS (SELECT 1 FROM {store.Table(Indexes)} i WHERE i.kind = @kind)
            """,
            ("kind", kind)
        );

    public StoreStatement ForgetKept(string entity) =>
        new($"DELETE FROM {_keys} WHERE id = @id AND kind = ''", ("id", entity));

    /// <summary>
    /// Returns the statements that replace an entity's keys, unless those of a later event are stored. The first one
    /// locks the entity's row, so that a rebuild and the entity's own commit take turns.
    /// </summary>
    /// <remarks>A rebuild passes its version, and changes no key once another one has replaced it.</remarks>
    public StoreStatement[] Replace(
        string kind,
        string id,
        long seq,
        IReadOnlyList<string> keys,
        string? rebuild = null
    )
    {
        var (locking, removeOthers, add) = Change(kind, id, seq, keys, rebuild);
        return [locking, removeOthers, add];
    }

    private (StoreStatement Lock, StoreStatement RemoveOthers, StoreStatement Add) Change(
        string kind,
        string id,
        long seq,
        IReadOnlyList<string> keys,
        string? rebuild
    )
    {
        (string, object)[] values = [("kind", kind), ("id", id), ("seq", seq), ("keys", store.Sql.List(keys))];
        var isCurrent = $"(SELECT seq FROM {_keyed} WHERE kind = @kind AND id = @id) = @seq";
        if (rebuild is not null)
        {
            isCurrent += $" AND (SELECT version FROM {store.Table(Indexes)} WHERE kind = @kind) = @version";
            values = [.. values, ("version", rebuild)];
        }

        return (
            new(
                $"""
                INSERT INTO {_keyed}(kind, id, seq) VALUES(@kind, @id, @seq)
                ON CONFLICT (kind, id) DO UPDATE SET seq = {store.Sql.Greatest}({Keyed}.seq, excluded.seq)
                """,
                values[..3]
            ),
            new(
                $"""
                DELETE FROM {_keys}
                WHERE id = @id AND kind = @kind AND NOT ({store.Sql.Among("name", "keys")}) AND {isCurrent}
                """,
                values
            ),
            new(
                $"""
                INSERT INTO {_keys}(name, kind, id) SELECT name, @kind, @id FROM {store.Sql.Rows("keys", "name")} k
                WHERE {isCurrent}
                ON CONFLICT DO NOTHING
                """,
                values
            )
        );
    }
}

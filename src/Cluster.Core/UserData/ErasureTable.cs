using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.UserData;

/// <summary>One row for each user whose erasure was requested, with how far it has come.</summary>
internal sealed class ErasureTable(StoreAddress store)
{
    private const int Kept = 1_000;

    private readonly string _table = store.Table("ac_erasure");

    public IReadOnlyList<string> Statements =>
    [
        $"""
        CREATE TABLE IF NOT EXISTS {_table}(
            user_name TEXT PRIMARY KEY, at BIGINT NOT NULL, position BIGINT NOT NULL, messages BIGINT NOT NULL, done INTEGER NOT NULL, remains TEXT NOT NULL)
        """,
    ];

    /// <summary>An erasure that is under way goes on; a finished one begins again.</summary>
    public Task RequestAsync(StoreSession db, string user) => db.RunAllAsync(
    [
        new($"DELETE FROM {_table} WHERE done = 1 AND (user_name = @user OR at < (SELECT at FROM {_table} ORDER BY at DESC LIMIT 1 OFFSET {Kept}))", ("user", user)),
        new($"INSERT INTO {_table} VALUES(@user, {store.Sql.NowMs}, 0, 0, 0, '') ON CONFLICT DO NOTHING", ("user", user)),
    ]);

    public async Task<UserErasure?> FindAsync(StoreSession db, string user) =>
        (await ReadAsync(db, "WHERE user_name = @user", ("user", user)).ConfigureAwait(false)).FirstOrDefault();

    /// <summary>The oldest first.</summary>
    public Task<List<UserErasure>> OpenAsync(StoreSession db) => ReadAsync(db, $"WHERE done = 0 ORDER BY at LIMIT {Kept}");

    public Task<List<UserErasure>> NewestAsync(StoreSession db, int most) => ReadAsync(db, $"ORDER BY at DESC LIMIT {most}");

    public StoreStatement Advance(UserErasure erasure, long position, long messages) => new(
        $"UPDATE {_table} SET position = @position, messages = messages + @messages WHERE user_name = @user AND at = @at AND position < @position",
        ("position", position), ("messages", messages), ("user", erasure.User), ("at", erasure.RequestedAt.ToUnixTimeMilliseconds()));

    public StoreStatement Finish(UserErasure erasure, string remains) => new(
        $"UPDATE {_table} SET done = 1, remains = @remains WHERE user_name = @user AND at = @at",
        ("remains", remains), ("user", erasure.User), ("at", erasure.RequestedAt.ToUnixTimeMilliseconds()));

    private Task<List<UserErasure>> ReadAsync(StoreSession db, string which, params (string, object?)[] values) => db.ReadAsync(
        row => new UserErasure(row.GetString(0), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)))
        {
            Position = row.GetInt64(2),
            Messages = row.GetInt64(3),
            IsDone = row.GetInt32(4) == 1,
            Remains = row.GetString(5),
            Progress = row.GetInt32(4) == 1 ? 1 : Math.Min(0.99, (double)row.GetInt64(2) / row.GetInt64(6)),
        },
        $"SELECT user_name, at, position, messages, done, remains, (SELECT coalesce(max(ordering), 1) FROM {store.Table(JournalSchema.Journal)}) FROM {_table} {which}",
        values);
}

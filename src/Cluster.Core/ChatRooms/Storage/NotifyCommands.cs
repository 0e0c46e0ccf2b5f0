using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The table of the newest command by which each recent client has set a field of <see cref="NotifyChoices"/>. These
/// commands do not pass the room's actor, so nothing else orders them or recognizes a retry.
/// </summary>
internal static class NotifyCommands
{
    public const string Name = "ac_notify_command";

    private const int ClientsPerField = 16;

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    room TEXT NOT NULL, user_name TEXT NOT NULL, field TEXT NOT NULL, client TEXT NOT NULL,
                    number BIGINT NOT NULL, at BIGINT NOT NULL,
                    PRIMARY KEY(room, user_name, field, client)) {store.Sql.StoredInKey}
                """,
        ];

    /// <summary>Returns the statements that run an update only for a client's newest command, and only once.</summary>
    /// <param name="store">The database.</param>
    /// <param name="id">The command; the default for a caller that does not number its commands.</param>
    /// <param name="field">The column that is set.</param>
    /// <param name="update">The update, which ends with its condition.</param>
    /// <param name="values">Its parameters, with <c>room</c> and <c>user</c>.</param>
    public static IEnumerable<StoreStatement> Guard(
        StoreAddress store,
        CommandId id,
        string field,
        string update,
        (string, object)[] values
    )
    {
        if (id == default)
            return [new(update, values)];
        var table = store.Table(Name);
        var ofField = $"FROM {table} WHERE room = @room AND user_name = @user AND field = @field";
        string[] statements =
        [
            $"{update} AND NOT EXISTS (SELECT 1 {ofField} AND client = @client AND number >= @number)",
            $"""
                INSERT INTO {table} AS c(room, user_name, field, client, number, at)
                VALUES(@room, @user, @field, @client, @number, {store.Sql.NowMs})
                ON CONFLICT (room, user_name, field, client) DO UPDATE
                SET number = {store.Sql.Greatest}(c.number, @number), at = excluded.at
                """,
            $"DELETE {ofField} AND client NOT IN (SELECT client {ofField} ORDER BY at DESC LIMIT {ClientsPerField})",
        ];
        (string, object)[] all = [.. values, ("field", field), ("client", $"{id.Client}"), ("number", id.Sequence)];
        return statements.Select(sql => new StoreStatement(sql, all));
    }
}

using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>The tables of reports and their decisions, and what an erasure and an export do with them.</summary>
internal static class ReportTables
{
    /// <summary>
    /// <c>head</c> is the room's newest event at the report, and <c>message</c> the copy of the message <c>seq</c>; a
    /// report of a user has neither of those two. <c>decision</c> is 0 while it is open.
    /// </summary>
    public const string Reports = "ac_report";

    /// <summary>
    /// <c>id</c> is that of the report that the moderator has decided. <c>work</c> is empty once it has been carried
    /// out.
    /// </summary>
    public const string Decisions = "ac_decision";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Reports)}(
                    id BIGINT PRIMARY KEY, at BIGINT NOT NULL, room TEXT NOT NULL, title TEXT NOT NULL,
                    head BIGINT NOT NULL, user_name TEXT NOT NULL, reporter TEXT NOT NULL, reason TEXT NOT NULL,
                    seq BIGINT NOT NULL, said_at BIGINT NOT NULL, message {store.Sql.BlobType} NOT NULL,
                    decision BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {Reports}_open ON {store.Table(Reports)}(room) WHERE decision = 0",
            $"CREATE INDEX IF NOT EXISTS {Reports}_user ON {store.Table(Reports)}(user_name)",
            $"CREATE INDEX IF NOT EXISTS {Reports}_reporter ON {store.Table(Reports)}(reporter)",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Decisions)}(
                    id BIGINT PRIMARY KEY, at BIGINT NOT NULL, user_name TEXT NOT NULL, moderator TEXT NOT NULL,
                    deletes INTEGER NOT NULL, bans INTEGER NOT NULL, removes INTEGER NOT NULL,
                    since BIGINT NOT NULL, until BIGINT NOT NULL, reason TEXT NOT NULL, work TEXT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {Decisions}_work ON {store.Table(Decisions)}(id) WHERE work <> ''",
        ];

    /// <summary>
    /// Deletes the reports about a user. Those that they have made stay as evidence, without their id and their words.
    /// </summary>
    public static IEnumerable<StoreStatement> Forget(StoreAddress store, string user) =>
        new[]
        {
            $"DELETE FROM {store.Table(Reports)} WHERE user_name = @user",
            $"DELETE FROM {store.Table(Decisions)} WHERE user_name = @user",
            $"UPDATE {store.Table(Reports)} SET reporter = '', reason = '' WHERE reporter = @user",
            $"UPDATE {store.Table(Decisions)} SET moderator = '' WHERE moderator = @user",
        }.Select(sql => new StoreStatement(sql, ("user", user)));

    /// <summary>
    /// Writes the reports that a user has made, and the decisions against them; never a report about them.
    /// </summary>
    public static async Task ExportAsync(Utf8JsonWriter json, StoreAddress store, StoreReader reader, string user)
    {
        await WriteAsync(
                "reports",
                $"SELECT room, at, reason FROM {store.Table(Reports)} WHERE reporter = @user ORDER BY id"
            )
            .ConfigureAwait(false);
        await WriteAsync(
                "decisions",
                $"""
                SELECT r.room, d.at, d.reason FROM {store.Table(Reports)} r JOIN {store.Table(
                    Decisions
                )} d ON d.id = r.id
                WHERE r.user_name = @user AND d.deletes + d.bans + d.removes > 0 ORDER BY d.at
                """
            )
            .ConfigureAwait(false);

        async Task WriteAsync(string name, string select)
        {
            var rows = await reader
                .ReadAsync(new(select, ("user", user)), row => (row.GetString(0), row.GetInt64(1), row.GetString(2)))
                .ConfigureAwait(false);
            if (rows.Count == 0)
                return;
            json.WriteStartArray(name);
            foreach (var (id, at, reason) in rows)
            {
                json.WriteStartObject();
                ExportJson.WriteRoom(json, RoomJournal.RoomOf(id), user);
                json.WriteString("at", DateTimeOffset.FromUnixTimeMilliseconds(at));
                json.WriteString("reason", reason);
                json.WriteEndObject();
            }

            json.WriteEndArray();
        }
    }
}

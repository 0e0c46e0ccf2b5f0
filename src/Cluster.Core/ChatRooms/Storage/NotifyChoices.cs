using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>The table of the <see cref="NotifyLevel"/> that users have chosen for rooms, and of their mutes.</summary>
internal sealed class NotifyChoices(StoreAddress store, StoreReader reader)
{
    public const string Name = "ac_notify";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    room TEXT NOT NULL, user_name TEXT NOT NULL, level INTEGER NOT NULL, muted_until BIGINT NOT NULL,
                    PRIMARY KEY(room, user_name)) {store.Sql.StoredInKey}
                """,
        ];

    /// <summary>Returns the SQL that joins the choice <c>c</c> of the member <c>m</c>.</summary>
    public static string OfMember(StoreAddress store) =>
        $"LEFT JOIN {store.Table(Name)} c ON c.room = m.room AND c.user_name = m.user_name";

    /// <summary>
    /// Returns the statements that change a member's choice. A null value stays as it is, and so does one that this
    /// command or a later one of its client has set.
    /// </summary>
    public IEnumerable<StoreStatement> Set(
        string room,
        string user,
        NotifyLevel? level,
        long? mutedUntilUnixMs,
        CommandId id
    )
    {
        (string, object)[] member = [("room", RoomJournal.IdOf(room)), ("user", user)];

        // The update that changes nothing locks the row, so that the commands of several nodes take turns.
        yield return new(
            $"""
            INSERT INTO {store.Table(Name)} AS c(room, user_name, level, muted_until)
            SELECT room, user_name, 0, 0 FROM {store.Table(RoomSchema.Members)}
            WHERE room = @room AND user_name = @user
            ON CONFLICT (room, user_name) DO UPDATE SET level = c.level
            """,
            member
        );
        (string Column, long? Value)[] fields = [("level", (long?)level), ("muted_until", mutedUntilUnixMs)];
        foreach (var (column, value) in fields.Where(field => field.Value is not null))
        {
            var update = $"UPDATE {store.Table(Name)} SET {column} = @value WHERE room = @room AND user_name = @user";
            foreach (var statement in NotifyCommands.Guard(store, id, column, update, [.. member, ("value", value!)]))
                yield return statement;
        }
    }

    /// <summary>Returns those of some users who want no notices from a room, or had muted it at a time.</summary>
    public Task<List<string>> SilentAsync(string room, IEnumerable<string> users, DateTimeOffset at) =>
        reader.ReadAsync(
            new(
                $"""
                SELECT user_name FROM {store.Table(Name)}
                WHERE room = @room AND {store.Sql.Among("user_name", "users")}
                    AND (level = {(int)NotifyLevel.None} OR muted_until > @at)
                """,
                ("room", RoomJournal.IdOf(room)),
                ("users", store.Sql.List(users)),
                ("at", at.ToUnixTimeMilliseconds())
            ),
            row => row.GetString(0)
        );

    /// <summary>Returns the members who have not read a message and want to be notified of it.</summary>
    /// <param name="room">The room's key.</param>
    /// <param name="message">The message.</param>
    /// <param name="mentioned">The users whom it mentions.</param>
    /// <param name="only">The only member to consider; null for all.</param>
    public Task<List<ReadReceipt>> WantingAsync(
        string room,
        RoomEntry message,
        IEnumerable<string> mentioned,
        string? only
    )
    {
        var byDefault = RoomKey.KindOf(room) == RoomKind.Public ? NotifyLevel.Mentions : NotifyLevel.All;
        var members = store.Table(RoomSchema.Members);

        // Where most members want no notice, start from those who may, so that the others cost nothing.
        var candidates =
            byDefault == NotifyLevel.All || only is not null
                ? $"{members} m"
                : $"""
                    (SELECT user_name FROM {store.Table(Name)} WHERE room = @room AND level = {(int)NotifyLevel.All}
                        UNION SELECT user_name FROM {store.Sql.Rows("mentioned", "user_name")} named) w
                    {store.Sql.LookUp(members, "m", "m.room = @room AND m.user_name = w.user_name")}
                    """;
        var select = $"""
            SELECT m.user_name, m.read_to FROM {candidates} {OfMember(store)}
            WHERE m.room = @room {(only is null ? "" : "AND m.user_name = @only")} AND m.user_name <> @author
                AND m.since > 0 AND m.since < @seq AND m.read_to < @end AND coalesce(c.muted_until, 0) <= @at
                AND CASE coalesce(nullif(c.level, 0), {(int)byDefault})
                    WHEN {(int)NotifyLevel.All} THEN TRUE
                    WHEN {(int)NotifyLevel.Mentions} THEN {store.Sql.Among("m.user_name", "mentioned")} END
                AND NOT EXISTS (
                    SELECT 1 FROM {store.Table(RoomSchema.Blocks)} b
                    WHERE b.user_name = m.user_name AND b.blocked = @author)
            """;
        return reader.ReadAsync(
            new(
                select,
                ("room", RoomJournal.IdOf(room)),
                ("only", only ?? ""),
                ("author", message.User),
                ("seq", message.Seq),
                ("end", Math.Max(message.Seq, message.EndSeq)),
                ("at", message.At.ToUnixTimeMilliseconds()),
                ("mentioned", store.Sql.List(mentioned))
            ),
            row => new ReadReceipt(row.GetString(0), row.GetInt64(1))
        );
    }
}

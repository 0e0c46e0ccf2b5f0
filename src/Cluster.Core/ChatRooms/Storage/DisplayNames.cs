using System.Data.Common;
using System.Text;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Reads and writes the display name with which each user last signed in. Thread-safe.</summary>
internal sealed class DisplayNames(StoreAddress store, StoreReader reader)
{
    private const int CharactersMax = 100;

    private readonly string _table = store.Table(RoomSchema.DisplayNames);

    public static IReadOnlyList<string> IndexStatements(StoreAddress store) =>
        [
            $"""
                CREATE INDEX IF NOT EXISTS {RoomSchema.DisplayNames}_name
                ON {store.Table(RoomSchema.DisplayNames)}(lower(display_name))
                """,
        ];

    /// <summary>Reduces a name to one line of at most 100 Unicode code points.</summary>
    public static string Clean(string name)
    {
        if (name.Length <= CharactersMax && !name.AsSpan().ContainsAnyExceptInRange(' ', '~'))
            return name.Trim();
        var line = name.EnumerateRunes()
            .Select(rune => Rune.IsControl(rune) ? new Rune(' ') : rune)
            .Take(CharactersMax);
        return string.Concat(line).Trim();
    }

    /// <summary>Returns the display names of those users who have one.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<(string User, string Name)>> ReadAsync(IEnumerable<string> users) =>
        reader.ReadAsync(
            new StoreStatement(
                $"SELECT user_name, display_name FROM {_table} WHERE {store.Sql.Among("user_name", "users")}",
                ("users", store.Sql.List(users))
            )
            {
                IsLookup = true,
            },
            row => (row.GetString(0), row.GetString(1))
        );

    /// <summary>Returns the present ids of those who were imported under some ids before they were mapped.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<(string Former, string User)>> SuccessorsAsync(IEnumerable<string> ids) =>
        reader.ReadAsync(
            new StoreStatement(
                $"SELECT former, user_name FROM {store.Table(RoomSchema.FormerIds)} WHERE {store.Sql.Among("former", "ids")}",
                ("ids", store.Sql.List(ids))
            )
            {
                IsLookup = true,
            },
            row => (row.GetString(0), row.GetString(1))
        );

    /// <summary>
    /// Returns up to 100 users who have a display name, in any case. It returns none if that name is also the id of a
    /// user who has a display name or a room.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<string>> BearersAsync(string name) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT user_name FROM {_table} WHERE lower(display_name) = lower(@shown)
                AND NOT EXISTS (SELECT 1 FROM {_table} WHERE user_name = @id)
                AND NOT EXISTS (SELECT 1 FROM {store.Table(RoomSchema.Members)} WHERE user_name = @id AND since > 0)
                LIMIT 100
                """,
                ("shown", Clean(name)),
                ("id", name)
            )
            {
                IsLookup = true,
            },
            row => row.GetString(0)
        );

    /// <summary>Returns the statement that gives a user a name, unless they have one.</summary>
    public StoreStatement Add(string user, string name) =>
        new(
            $"INSERT INTO {_table}(user_name, display_name) VALUES(@user, @name) ON CONFLICT DO NOTHING",
            ("user", user),
            ("name", name)
        );

    public StoreStatement Set(string user, string name) =>
        new(
            $"""
            INSERT INTO {_table}(user_name, display_name) VALUES(@user, @name)
            ON CONFLICT (user_name) DO UPDATE SET display_name = excluded.display_name
            WHERE {RoomSchema.DisplayNames}.display_name <> excluded.display_name
            """,
            ("user", user),
            ("name", name)
        );
}

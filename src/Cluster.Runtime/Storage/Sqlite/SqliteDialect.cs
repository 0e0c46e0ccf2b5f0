using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json.Nodes;

namespace ActorCluster.Storage;

/// <summary>The SQL fragments for SQLite.</summary>
internal sealed class SqliteDialect : SqlDialect
{
    public static readonly SqliteDialect Instance = new();

    public override string NowMs => "CAST(unixepoch('subsec') * 1000 AS BIGINT)";

    public override string BlobType => "BLOB";

    public override string BigIntType => "INTEGER";

    public override string BooleanType => "INTEGER";

    public override string IdentityKey => "INTEGER PRIMARY KEY";

    public override string ForUpdate => "";

    public override string ForKeyShare => "";

    public override string Bytewise => "";

    public override string Greatest => "max";

    public override string Position => "instr";

    public override string Concatenate => "group_concat";

    public override string StoredInKey => "WITHOUT ROWID";

    public override string TableNames => "SELECT name FROM sqlite_master WHERE type = 'table'";

    public override string CountNamed => "SELECT count(*) FROM sqlite_master WHERE name = @name";

    /// <remarks>A virtual table has no root page, and its module may be one that only the application has.</remarks>
    public override string UniqueKeyColumns =>
        """
            SELECT t.name, i.name, coalesce(c.name, '')
            FROM sqlite_master t, pragma_index_list(t.name) i, pragma_index_info(i.name) c
            WHERE t.type = 'table' AND i."unique" AND NOT i.partial
            UNION ALL
            SELECT t.name, '', c.name
            FROM sqlite_master t, pragma_table_info(t.name) c
            WHERE t.type = 'table' AND t.rootpage > 0 AND c.pk > 0
            """;

    public override string Table(string schema, string name) => name;

    public override string RandomBelow(long bound) => $"abs(random() % {bound})";

    public override string IsFalse(string column) => $"{column} = 0";

    public override string HasBytes(string column, string parameter) => $"instr({column}, @{parameter}) > 0";

    public override string AmongUnlocked(string column, string query) => $"{column} IN ({query})";

    public override string Among(string column, string parameter) =>
        $"{column} IN (SELECT value FROM json_each(@{parameter}))";

    public override object List(IEnumerable<string> texts) =>
        new JsonArray([.. texts.Select(text => (JsonNode)text)]).ToJsonString();

    public override string Rows(string parameter, string column) =>
        $"(SELECT value AS {column} FROM json_each(@{parameter}))";

    /// <remarks>The <c>LIMIT</c> keeps SQLite from parsing a key again for each use of its columns.</remarks>
    public override string KeyRows =>
        """
            (SELECT key AS slot, value ->> 0 AS id, value ->> 1 AS number1, value ->> 2 AS number2
            FROM json_each(@keys) LIMIT -1)
            """;

    public override (string Name, object Value)[] Keys(IReadOnlyList<QueryKey> keys)
    {
        var json = new StringBuilder("[", 40 * keys.Count);
        foreach (var (id, number1, number2) in keys)
        {
            var separator = json.Length > 1 ? "," : "";
            json.Append(
                CultureInfo.InvariantCulture,
                $"{separator}[\"{JavaScriptEncoder.Default.Encode(id)}\",{number1},{number2}]"
            );
        }

        return [("keys", json.Append(']').ToString())];
    }

    public override string LookUp(string table, string alias, string condition) =>
        $"CROSS JOIN {table} {alias} ON {condition}";

    public override string LookUpFirst(string table, string alias, string condition, string order, int rows) =>
        LookUp(
            table,
            alias,
            $"{alias}.rowid IN (SELECT rowid FROM {table} {alias} WHERE {condition} ORDER BY {order} LIMIT {rows})"
        );

    public override string LeftJoinFirst(string table, string alias, string condition, string order) =>
        $"LEFT JOIN {table} {alias} ON {alias}.rowid = "
        + $"(SELECT rowid FROM {table} WHERE {condition} ORDER BY {order} LIMIT 1)";

    public override string JsonElements(string parameter) => $"json_each(@{parameter})";

    public override IReadOnlyList<string> ReplicateWithoutKey(string table) => [];

    public override IReadOnlyList<StoreStatement> RunAloneOn(string table) => []; // SQLite has one writer at a time.
}

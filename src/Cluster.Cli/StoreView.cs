using System.Data.Common;
using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>
/// A database that is open for reading, with the names of its tables. Callers must expect tables to be missing: an
/// application that uses the library only to down unreachable nodes, or only for leases, creates just a few of them.
/// </summary>
internal sealed record StoreView(StoreSession Db, StoreAddress Address, IReadOnlySet<string> Tables)
{
    /// <summary>
    /// Returns one JSON object per row, with the columns as fields. The result is empty if the table does not exist.
    /// </summary>
    public async Task<JsonArray> RowsAsync(string columns, string table, string clauses = "")
    {
        if (!Tables.Contains(table))
            return [];
        var sql = $"SELECT {columns} FROM {Address.Table(table)} {clauses}";
        return Output.List(await Db.ReadAsync(ToJson, sql).ConfigureAwait(false));
    }

    /// <summary>Returns the members whose processes run. Their roles include their capabilities.</summary>
    public async Task<List<(string Name, string Roles)>> RunningNodesAsync()
    {
        List<(string, string)> running = [];
        foreach (
            var member in await RowsAsync("id, name, roles", "ac_life", "WHERE state <> 'Out'").ConfigureAwait(false)
        )
        {
            if (await MembershipTable.IsRunningAsync(Db, Address, (long)member!["id"]!).ConfigureAwait(false))
                running.Add(($"{member["name"]}", $"{member["roles"]}"));
        }
        return running;
    }

    /// <summary>Checks that no running node would misread what the tool writes.</summary>
    /// <exception cref="RejectionException">Such a node runs.</exception>
    public async Task RejectTooOldNodesAsync()
    {
        if (await TooOldNodes.FindRunningAsync(Db, Address).ConfigureAwait(false) is { } refusal)
            throw new RejectionException(refusal);
    }

    /// <summary>Returns the problems that the diagnostics of running nodes have recorded in the database.</summary>
    public async Task<List<Finding>> FindingsAsync()
    {
        if (!Tables.Contains(FindingTable.Name))
            return [];
        var findings = await FindingTable.ReadAsync(Db, Address).ConfigureAwait(false);
        var coded = Tables.Contains(FindingTable.CodedName)
            ? await FindingTable.ReadCodedAsync(Db, Address).ConfigureAwait(false)
            : [];
        return findings.ConvertAll(finding => coded.Find(found => found.Finding == finding).Finding ?? finding);
    }

    private static JsonObject ToJson(DbDataReader row) =>
        new(
            Enumerable
                .Range(0, row.FieldCount)
                .Select(i => KeyValuePair.Create(row.GetName(i), ToJsonValue(row.GetValue(i))))
        );

    private static JsonNode? ToJsonValue(object value) =>
        value switch
        {
            long number => number,
            int number => number,
            double number => number,
            _ => (JsonNode?)(value as string),
        };
}

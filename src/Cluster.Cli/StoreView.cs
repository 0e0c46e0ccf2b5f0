using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;
using ActorCluster.Diagnostics;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>A store that is open for reading. One that only downs, or only keeps leases, has few of the tables.</summary>
internal sealed record StoreView(StoreSession Db, StoreAddress Address, IReadOnlySet<string> Tables)
{
    /// <summary>An object for each row, with its columns as fields; none where the table is not there.</summary>
    public async Task<JsonArray> RowsAsync(string columns, string table, string rest = "") =>
        !Tables.Contains(table)
            ? []
            : Output.List(
                await Db.ReadAsync(
                        row => new JsonObject(
                            Enumerable
                                .Range(0, row.FieldCount)
                                .Select(i =>
                                    KeyValuePair.Create(
                                        row.GetName(i),
                                        row.GetValue(i) switch
                                        {
                                            long number => number,
                                            int number => number,
                                            double number => number,
                                            var other => (JsonNode?)(other as string),
                                        }
                                    )
                                )
                        ),
                        $"SELECT {columns} FROM {Address.Table(table)} {rest}"
                    )
                    .ConfigureAwait(false)
            );

    /// <summary>What running nodes have found.</summary>
    public async Task<List<Finding>> FindingsAsync() =>
        Tables.Contains(FindingTable.Name) ? await FindingTable.ReadAsync(Db, Address).ConfigureAwait(false) : [];
}

using System.CommandLine;
using ActorCluster.Diagnosis;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>Writes the audit log entries of verbs that work directly on the database, without a node.</summary>
internal static class ToolAudit
{
    /// <summary>
    /// Writes an entry. A database failure does not throw, because a read-only database must still be backed up.
    /// </summary>
    /// <returns>Null on success, or the reason why the entry could not be written.</returns>
    public static async Task<string?> WriteAsync(ParseResult parseResult, string action, string outcome = "done.")
    {
        await using var connection = new StoreConnection(StoreOption.GetAddress(parseResult));
        try
        {
            await connection
                .TransactAsync(db =>
                    new AuditTable(connection.Store, db).WriteAsync(
                        Guid.CreateVersion7(),
                        $"tool of {NodeClient.OperatorName}",
                        "the database",
                        action,
                        outcome
                    )
                )
                .ConfigureAwait(false);
            return null;
        }
        catch (StoreUnavailableException cause)
        {
            return cause.Message;
        }
    }
}

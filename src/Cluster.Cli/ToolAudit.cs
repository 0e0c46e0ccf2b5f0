using System.CommandLine;
using ActorCluster.Admin;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>Records the verbs that work on the database without a node.</summary>
internal static class ToolAudit
{
    /// <returns>Why it is not in the audit log; null where it is. A database that can only be read must still be saved.</returns>
    public static async Task<string?> WriteAsync(ParseResult given, string what, string outcome = "done.")
    {
        await using var line = new StoreLine(StoreOption.AddressOf(given));
        try
        {
            await line.TransactAsync(db =>
                    new AuditTable(line.Store, db).WriteAsync(
                        Guid.CreateVersion7(),
                        $"tool of {NodeCall.Who}",
                        "the database",
                        what,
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

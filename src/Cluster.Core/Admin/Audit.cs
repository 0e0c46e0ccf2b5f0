using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Admin;

/// <summary>Writes an action down before it is done, and its outcome after; in the store and in the log.</summary>
internal sealed partial class Audit(NodeState node, ILogger<Audit> log)
{
    /// <exception cref="StoreUnavailableException">It could not be written down, and was not begun; or the action found the store away.</exception>
    public async Task<T> RunAsync<T>(string who, string what, Func<Task<T>> act, Func<T, Outcome> outcomeOf)
    {
        var (id, said) = (Guid.CreateVersion7(), "begun");
        await node.AdminLine.TransactAsync(WriteAsync).ConfigureAwait(false);
        try
        {
            var result = await act().ConfigureAwait(false);
            var (isDone, reason) = outcomeOf(result);
            said = isDone ? $"done. {reason}".TrimEnd() : $"not done. {reason}";
            return result;
        }
        catch (Exception cause)
        {
            // Not its words: they repeat what was typed, which may be a secret in the wrong place.
            said = cause is ArgumentException ? "refused" : "unknown";
            throw;
        }
        finally
        {
            Acted(log, OneLine.Of(who), OneLine.Of(what), OneLine.Of(said));
            node.Events.Note(WriteAsync);
        }

        Task WriteAsync(StoreSession db) => new AuditTable(node.Store, db).WriteAsync(id, who, node.Name, what, said);
    }

    [LoggerMessage(1901, LogLevel.Information, "{Who}: {What}: {Outcome}")]
    private static partial void Acted(ILogger log, string who, string what, string outcome);
}

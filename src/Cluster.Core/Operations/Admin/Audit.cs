using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Admin;

/// <summary>
/// Records an operator's action in the audit table before it runs, and its outcome afterwards. The outcome is also
/// logged.
/// </summary>
internal sealed partial class Audit(NodeState node, ILogger<Audit> log)
{
    /// <summary>
    /// Runs an action and audits it. <c>who</c> describes the caller, and <c>what</c> describes the action.
    /// </summary>
    /// <exception cref="StoreUnavailableException">
    /// The action was not started because it could not be recorded, or the action itself found the database
    /// unavailable.
    /// </exception>
    public async Task<T> RunAsync<T>(string who, string what, Func<Task<T>> action, Func<T, Outcome> outcomeOf)
    {
        var id = Guid.CreateVersion7();
        var outcome = "begun";
        await node.AdminConnection.TransactAsync(WriteAsync).ConfigureAwait(false);
        try
        {
            var result = await action().ConfigureAwait(false);
            var (isDone, reason) = outcomeOf(result);
            outcome = isDone ? $"done. {reason}".TrimEnd() : $"not done. {reason}";
            return result;
        }
        catch (Exception cause)
        {
            // Omit the exception's message. It repeats the operator's input, which may be a secret typed in the wrong
            // place.
            outcome = cause is ArgumentException ? "refused" : "unknown";
            throw;
        }
        finally
        {
            Acted(log, OneLine.Sanitize(who), OneLine.Sanitize(what), OneLine.Sanitize(outcome));
            node.Events.Enqueue(WriteAsync);
        }

        Task WriteAsync(StoreSession db) =>
            new AuditTable(node.Store, db).WriteAsync(id, who, node.Name, what, outcome);
    }

    [LoggerMessage(1901, LogLevel.Information, "{Who}: {What}: {Outcome}")]
    private static partial void Acted(ILogger log, string who, string what, string outcome);
}

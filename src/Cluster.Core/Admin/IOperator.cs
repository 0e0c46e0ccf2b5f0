using System.Text.Json.Nodes;

namespace ActorCluster.Admin;

/// <summary>
/// The admin interface through which the command-line tool and the control centre inspect and change the cluster.
/// Thread-safe.
/// </summary>
/// <remarks>
/// Calls throw <see cref="ArgumentException"/> for an invalid request, and
/// <see cref="Storage.StoreUnavailableException"/> if the database is unavailable.
/// </remarks>
internal interface IOperator
{
    /// <summary>
    /// The cluster's id, to which the tool's tokens are bound; empty until the database has been read.
    /// </summary>
    string ClusterId { get; }

    /// <summary>
    /// Returns a view: a JSON object of named tables, each an array of flat objects, and some single values.
    /// </summary>
    Task<JsonObject> ViewAsync(string view, AdminArguments arguments);

    /// <summary>Runs an action, and records it with its caller in the audit log.</summary>
    Task<Outcome> ActAsync(string caller, string action, AdminArguments arguments);
}

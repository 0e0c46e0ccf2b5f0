using System.Text.Json.Nodes;

namespace ActorCluster.Admin;

/// <summary>
/// The interface through which operators inspect and change the cluster, using the command-line tool or the control
/// centre. Thread-safe.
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

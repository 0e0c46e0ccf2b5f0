using System.Text.Json.Nodes;

namespace ActorCluster.Admin;

/// <summary>What became of an action.</summary>
/// <param name="Done">It was done.</param>
/// <param name="Reason">What is the case now, or why not.</param>
internal sealed record Outcome(bool Done, string Reason);

/// <summary>The cluster as tool and control centre see and change it. Thread-safe.</summary>
/// <remarks>Calls throw <see cref="ArgumentException"/> for what cannot be asked, and <see cref="Storage.StoreUnavailableException"/>.</remarks>
internal interface IOperator
{
    /// <summary>To which the tool's tokens are bound; empty before the store was read.</summary>
    string ClusterId { get; }

    /// <summary>Named tables, each a list of flat objects, and some values beside them.</summary>
    Task<JsonObject> ViewAsync(string view, Asked asked);

    /// <summary>Does something, and writes down who did.</summary>
    Task<Outcome> ActAsync(string who, string action, Asked asked);
}

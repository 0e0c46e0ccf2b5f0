using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>
/// Implements <see cref="IOperator"/> on this node. The <c>overview</c> combines several views, and the support
/// <c>bundle</c> adds the environment and configuration to it.
/// </summary>
internal sealed class Operator(NodeState node, AdminSources sources, AdminActions actions, Audit audit) : IOperator
{
    private static readonly string[] s_overviewParts =
    [
        "conditions",
        "nodes",
        "usage",
        "conferences",
        "jobs",
        "feed",
        "effects",
        "events",
        "settings",
        "audit",
        "tasks",
    ];

    public string ClusterId => node.Membership?.Snapshot.Cluster ?? "";

    public async Task<JsonObject> ViewAsync(string view, AdminArguments arguments)
    {
        var result = new JsonObject { ["node"] = node.Name };
        var isCombined = view is "overview" or "bundle";
        if (isCombined && sources.Description.Length > 0)
            result["description"] = OneLine.Sanitize(sources.Description, 200);
        try
        {
            var unavailableReason = node.Membership is null
                ? node.WaitsFor ?? "this node is still starting"
                : node.Membership.StoreError;
            if (unavailableReason is not null)
                throw new StoreUnavailableException(unavailableReason, null);
            foreach (var part in isCombined ? s_overviewParts : [view])
                Add(
                    await node
                        .AdminConnection.ReadAsync(db => new AdminViews(node, sources, db, arguments).ReadAsync(part))
                        .ConfigureAwait(false)
                );
        }
        catch (StoreUnavailableException cause) when (isCombined || view == "nodes")
        {
            // Operators need the list of nodes most during an outage, so fall back to the last snapshot.
            Add(new JsonObject { ["storeFault"] = cause.Message, ["nodes"] = NodeViews.FromSnapshot(node) });
        }
        if (view == "overview" || (view == "nodes" && arguments["retired"] == "omit"))
            NodeViews.RemoveRetiredReplicas(node, result["nodes"]!.AsArray());
        if (view != "bundle")
            return result;
        Add(
            new JsonObject
            {
                ["release"] = typeof(Operator)
                    .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
                    .InformationalVersion,
                ["runtime"] =
                    $"{RuntimeInformation.FrameworkDescription} on {RuntimeInformation.OSDescription}, "
                    + $"{Environment.ProcessorCount} cores",
                ["residentBytes"] = Environment.WorkingSet,
                ["clock"] = ViewFormat.Time(TimeProvider.System.GetUtcNow()),
                ["store"] = StoreLocation.Describe(node.Store),
                ["configuration"] = ViewFormat.Configuration(sources.Options),
            }
        );
        // The texts of jobs, feed handlers and effects come from the application and may be confidential, so the bundle
        // omits them.
        foreach (var job in result["jobs"]?.AsArray() ?? [])
        {
            job!["result"] = "";
            job["error"] = "";
        }

        foreach (var stuck in result["stuck"]?.AsArray() ?? [])
            stuck!["room"] = stuck["cause"] = null;
        foreach (
            var effect in (JsonNode?[])
                [.. result["stuckEffects"]?.AsArray() ?? [], .. result["waitingEffects"]?.AsArray() ?? []]
        )
        {
            effect!["sender"] = EffectAddress.GroupOf($"{effect["sender"]}");
            effect["receiver"] = EffectAddress.GroupOf($"{effect["receiver"]}");
            effect.AsObject().Remove("cause");
        }

        return result;

        void Add(JsonObject part)
        {
            foreach (var (name, value) in part)
                result[name] = value?.DeepClone();
        }
    }

    public async Task<Outcome> ActAsync(string caller, string action, AdminArguments arguments)
    {
        // Refresh the membership snapshot, because the action may name a node that has just joined.
        if (node.Membership is { } membership)
            await membership.RefreshAsync().ConfigureAwait(false);
        var (description, run) = actions.Prepare(action, arguments);
        return await audit.RunAsync(caller, description, run, outcome => outcome).ConfigureAwait(false);
    }
}

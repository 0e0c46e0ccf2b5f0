using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary><see cref="IOperator"/> over this node.</summary>
internal sealed class Operator(NodeState node, AdminSources sources, Actions actions, Audit audit) : IOperator
{
    private static readonly string[] Overview =
    [
        "nodes",
        "usage",
        "conferences",
        "jobs",
        "feed",
        "events",
        "settings",
        "audit",
        "tasks",
    ];

    public string ClusterId => node.Membership?.Snapshot.Cluster ?? "";

    public async Task<JsonObject> ViewAsync(string view, Asked asked)
    {
        var shown = new JsonObject { ["node"] = node.Name };
        var isAll = view is "overview" or "bundle";
        try
        {
            if (
                (node.Membership is null ? node.WaitsFor ?? "this node starts" : node.Membership.StoreFault) is
                { } fault
            )
                throw new StoreUnavailableException(fault, null);
            foreach (var part in isAll ? Overview : [view])
                Add(
                    await node
                        .AdminLine.ReadAsync(db => new Views(node, sources, db, asked).OfAsync(part))
                        .ConfigureAwait(false)
                );
        }
        catch (StoreUnavailableException away) when (isAll || view == "nodes")
        {
            Add(new JsonObject { ["storeFault"] = away.Message, ["nodes"] = NodeViews.Remembered(node) }); // It is looked at most when it goes wrong.
        }
        if (view != "bundle")
            return shown;
        Add(
            new JsonObject
            {
                ["release"] = typeof(Operator)
                    .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
                    .InformationalVersion,
                ["runtime"] =
                    $"{RuntimeInformation.FrameworkDescription} on {RuntimeInformation.OSDescription}, {Environment.ProcessorCount} cores",
                ["residentBytes"] = Environment.WorkingSet,
                ["clock"] = Shown.Time(TimeProvider.System.GetUtcNow()),
                ["store"] = StoreLocation.Describe(node.Store),
                ["configuration"] = Shown.Configuration(sources.Options),
            }
        );
        // What a job or a feed handler says is the program's, and may be anything.
        foreach (var job in shown["jobs"]?.AsArray() ?? [])
            (job!["result"], job["error"]) = ("", "");
        foreach (var stuck in shown["stuck"]?.AsArray() ?? [])
            stuck!["room"] = stuck["cause"] = null;
        return shown;

        void Add(JsonObject part)
        {
            foreach (var (name, value) in part)
                shown[name] = value?.DeepClone();
        }
    }

    public async Task<Outcome> ActAsync(string who, string action, Asked asked)
    {
        if (node.Membership is { } membership)
            await membership.RefreshAsync().ConfigureAwait(false); // It may name a node that has just come.
        var (what, act) = actions.Read(action, asked);
        return await audit.RunAsync(who, what, act, outcome => outcome).ConfigureAwait(false);
    }
}

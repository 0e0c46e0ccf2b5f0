using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Builds the operators' view of what needs attention.</summary>
/// <remarks>
/// Besides the stored conditions it shows what the nodes find now, because a condition is stored late, and not at all
/// while writes fail.
/// </remarks>
internal sealed class ConditionViews(NodeState node, AdminSources sources, StoreSession db)
{
    public async Task<JsonObject> ReadAsync()
    {
        var stored = await new ConditionTable(node.Store, db).ReadAsync().ConfigureAwait(false);
        var coded = await FindingTable.ReadCodedAsync(db, node.Store).ConfigureAwait(false);
        var conditions = Condition.Of([
            .. sources.Diagnostics.Findings.Select(finding => (node.Name, finding)),
            .. coded.Where(found => found.Node != node.Name),
        ]);
        var open = stored.Where(known => known.IsOpen).ToDictionary(known => known.Key);
        var rows = ViewFormat.Table(conditions.UnionBy(open.Values, condition => condition.Key), condition => new()
            {
                ["severity"] = condition.Finding.Severity,
                ["code"] = condition.Finding.Code,
                ["since"] = ViewFormat.Time(
                    open.TryGetValue(condition.Key, out var known)
                        ? DateTimeOffset.FromUnixTimeMilliseconds(known.OpenedAt)
                        : null
                ),
                ["nodes"] = ConditionsFeature.ConcernsCluster(condition.Finding) ? "" : condition.Nodes,
                ["text"] = condition.Finding.Text,
                ["note"] = conditions.Contains(condition) ? "" : "No node finds it now. It closes if that lasts.",
            });
        return new() { ["conditions"] = rows };
    }
}

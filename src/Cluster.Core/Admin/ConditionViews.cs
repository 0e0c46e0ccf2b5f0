using System.Text.Json.Nodes;
using ActorCluster.Diagnostics;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Builds the operators' view of what needs attention.</summary>
/// <remarks>
/// It shows what the nodes find now, because a condition is stored late, and not at all while writes fail.
/// </remarks>
internal sealed class ConditionViews(NodeState node, AdminSources sources, StoreSession db)
{
    public async Task<JsonObject> ReadAsync()
    {
        var stored = await new ConditionTable(node.Store, db).ReadAsync().ConfigureAwait(false);
        var coded = await FindingTable.ReadCodedAsync(db, node.Store).ConfigureAwait(false);
        var uncoded = await FindingTable.ByIncarnationAsync(db, node.Store).ConfigureAwait(false);
        var conditions = Condition.Of([
            .. sources.Diagnostics.Findings.Select(finding => (node.Name, finding)),
            .. coded.Where(found => found.Node != node.Name),
            .. from member in node.Snapshot.Members
            where !member.Has(ConditionsFeature.Capability)
            from finding in uncoded[member.Id]
            select (member.Name, finding),
        ]);
        return new() { ["conditions"] = ViewFormat.Table(conditions, condition => new()
                {
                    ["severity"] = condition.Finding.Severity,
                    ["code"] = condition.Finding.Code,
                    ["since"] = ViewFormat.Time(
                        stored.Find(known => known.IsOpen && known.Key == condition.Key) is { } open
                            ? DateTimeOffset.FromUnixTimeMilliseconds(open.OpenedAt)
                            : null
                    ),
                    ["nodes"] = condition.Nodes,
                    ["text"] = condition.Finding.Text,
                }) };
    }
}

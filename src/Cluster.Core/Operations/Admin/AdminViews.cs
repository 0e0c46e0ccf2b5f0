using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.Admin;

/// <summary>
/// Reads the views that operators can request through the control centre and the command-line tool, by name.
/// </summary>
internal sealed class AdminViews(NodeState node, AdminSources sources, StoreSession db, AdminArguments arguments)
{
    private const int DefaultRows = 50;
    private const int RowsMax = 1_000;

    private readonly int _limit = (int)Math.Max(1, arguments.Number("limit", RowsMax) ?? DefaultRows);

    public async Task<JsonObject> ReadAsync(string view) =>
        view switch
        {
            "nodes" => await new NodeViews(node, sources, db).ReadAsync().ConfigureAwait(false),
            "conditions" => await new ConditionViews(node, sources, db).ReadAsync().ConfigureAwait(false),
            "load" => await new NodeViews(node, sources, db)
                .ReadLoadAsync(arguments.Required("node"))
                .ConfigureAwait(false),
            "usage" => await new UsageViews(node, db).CurrentAsync().ConfigureAwait(false),
            "history" => await new UsageViews(node, db).HistoryAsync().ConfigureAwait(false),
            "tasks" => new() { ["tasks"] = await new TaskTable(node.Store, db).ReadAsync().ConfigureAwait(false) },
            "rooms" => await new RoomViews(node, db, arguments, _limit).RoomsAsync().ConfigureAwait(false),
            "conferences" => await new RoomViews(node, db, arguments, _limit)
                .ConferencesAsync(sources.Links)
                .ConfigureAwait(false),
            "jobs" => await new JobViews(node, db).ReadAsync(arguments, _limit).ConfigureAwait(false),
            "feed" => await new FeedOperations(node).ViewAsync(db, _limit).ConfigureAwait(false),
            "effects" => await new EffectOperations(node).ViewAsync(db, _limit).ConfigureAwait(false),
            "events" => await EventsAsync(new EventTable(node.Store, db)).ConfigureAwait(false),
            "settings" => ViewFormat.Settings(await new SettingTable(node.Store, db).ReadAsync().ConfigureAwait(false)),
            "audit" => new()
            {
                ["audit"] = await new AuditTable(node.Store, db).ReadNewestAsync(_limit).ConfigureAwait(false),
            },
            "erasures" => await ErasuresAsync(new ErasureTable(node.Store)).ConfigureAwait(false),
            _ => throw new ArgumentException(
                $"There is no view '{view}'; the views are overview, conditions, nodes, usage, history, tasks, rooms, "
                    + "conferences, jobs, feed, effects, events, settings, audit, erasures and bundle."
            ),
        };

    /// <summary>
    /// Returns the newest erasures, or the erasure of one user. The argument is called <c>of</c> instead of
    /// <c>user</c>, because an application's sign-in may read the caller's own name from a <c>user</c> query parameter.
    /// </summary>
    private async Task<JsonObject> ErasuresAsync(ErasureTable table) =>
        new()
        {
            ["erasures"] = ViewFormat.Table(
                arguments.Exact("of").Length == 0 ? await table.NewestAsync(db, _limit).ConfigureAwait(false)
                    : await table.FindAsync(db, arguments.Exact("of")).ConfigureAwait(false) is { } found ? [found]
                    : [],
                erasure =>
                    new()
                    {
                        ["at"] = ViewFormat.Time(erasure.RequestedAt),
                        ["user"] = erasure.User,
                        ["state"] = erasure.IsDone ? "Done" : "Running",
                        ["progress"] = Math.Round(erasure.Progress, 2),
                        ["messages"] = erasure.Messages,
                        ["remains"] = erasure.Remains,
                    }
            ),
        };

    private async Task<JsonObject> EventsAsync(EventTable events) =>
        new()
        {
            ["decisions"] = ViewFormat.Table(
                await events.ReadNewestAsync(_limit, [ClusterEvent.Lost]).ConfigureAwait(false),
                e =>
                    new()
                    {
                        ["at"] = ViewFormat.Time(e.At),
                        ["decision"] = e.Text,
                        ["inputs"] = e.Inputs,
                    }
            ),
            ["events"] = ViewFormat.Table(
                await events.ReadNewestAsync(_limit, ClusterEvent.Kinds).ConfigureAwait(false),
                e =>
                    new()
                    {
                        ["at"] = ViewFormat.Time(e.At),
                        ["kind"] = e.Kind,
                        ["text"] = e.Text,
                    }
            ),
        };
}

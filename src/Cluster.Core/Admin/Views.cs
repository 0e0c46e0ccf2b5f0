using System.Text.Json.Nodes;
using ActorCluster.Diagnostics;
using ActorCluster.Events;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.Admin;

/// <summary>What operators can look at, by name.</summary>
internal sealed class Views(NodeState node, AdminSources sources, StoreSession db, Asked asked)
{
    private const int RowsUsually = 50,
        RowsMax = 1_000;

    private readonly int _most = (int)Math.Max(1, asked.Number("limit", RowsMax) ?? RowsUsually);

    public async Task<JsonObject> OfAsync(string view) =>
        view switch
        {
            "nodes" => await new NodeViews(node, sources, db).ReadAsync().ConfigureAwait(false),
            "load" => await new NodeViews(node, sources, db).LoadAsync(asked.Needed("node")).ConfigureAwait(false),
            "usage" => await new UsageViews(node, db).NowAsync().ConfigureAwait(false),
            "history" => await new UsageViews(node, db).HistoryAsync().ConfigureAwait(false),
            "tasks" => new() { ["tasks"] = await new TaskTable(node.Store, db).ReadAsync().ConfigureAwait(false) },
            "rooms" => await new RoomViews(node, db, asked, _most).RoomsAsync().ConfigureAwait(false),
            "conferences" => await new RoomViews(node, db, asked, _most)
                .ConferencesAsync(sources.Links)
                .ConfigureAwait(false),
            "jobs" => await JobsAsync(new JobTable(node.Store, db)).ConfigureAwait(false),
            "feed" => await new FeedOperations(node).ViewAsync(db, _most).ConfigureAwait(false),
            "events" => await EventsAsync(new EventTable(node.Store, db)).ConfigureAwait(false),
            "settings" => Shown.Settings(await new SettingTable(node.Store, db).ReadAsync().ConfigureAwait(false)),
            "audit" => new()
            {
                ["audit"] = await new AuditTable(node.Store, db).NewestAsync(_most).ConfigureAwait(false),
            },
            "erasures" => await ErasuresAsync(new ErasureTable(node.Store)).ConfigureAwait(false),
            _ => throw new ArgumentException(
                $"There is no view '{view}'; there are overview, nodes, usage, history, tasks, rooms, conferences, jobs, feed, events, "
                    + "settings, audit, erasures and bundle."
            ),
        };

    /// <summary>The user is named by <c>of</c>, because a server may know its caller by <c>user</c> in the query.</summary>
    private async Task<JsonObject> ErasuresAsync(ErasureTable table) =>
        new()
        {
            ["erasures"] = Shown.Table(
                asked["of"].Length == 0 ? await table.NewestAsync(db, _most).ConfigureAwait(false)
                    : await table.FindAsync(db, asked["of"]).ConfigureAwait(false) is { } one ? [one]
                    : [],
                erasure =>
                    new()
                    {
                        ["at"] = Shown.Time(erasure.RequestedAt),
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
            ["decisions"] = Shown.Table(await events.NewestAsync(_most, [ClusterEvent.Lost]).ConfigureAwait(false), e =>
                new()
                {
                    ["at"] = Shown.Time(e.At),
                    ["decision"] = e.Text,
                    ["inputs"] = e.Inputs,
                }
            ),
            ["events"] = Shown.Table(await events.NewestAsync(_most, ClusterEvent.Kinds).ConfigureAwait(false), e =>
                new()
                {
                    ["at"] = Shown.Time(e.At),
                    ["kind"] = e.Kind,
                    ["text"] = e.Text,
                }
            ),
        };

    private async Task<JsonObject> JobsAsync(JobTable ledger)
    {
        if (asked["id"].Length > 0)
            return new()
            {
                ["jobs"] = Shown.Table(
                    [
                        await ledger.FindAsync(asked.Id("id")).ConfigureAwait(false)
                            ?? throw new ArgumentException($"There is no job {asked["id"]}."),
                    ],
                    Row
                ),
            };
        var (counts, jobs, snapshot) = (new JsonObject(), new List<Job>(), node.Membership!.Snapshot);
        JobState[] states =
            asked["state"].Length > 0
                ? [asked.Choice<JobState>("state")]
                : [JobState.Running, JobState.Queued, JobState.Failed, JobState.Done, JobState.Cancelled];
        foreach (var state in states)
        {
            counts[$"{state}".ToLowerInvariant()] = await ledger.CountAsync(state).ConfigureAwait(false);
            jobs.AddRange(await ledger.NewestAsync(state, Math.Max(1, _most / states.Length)).ConfigureAwait(false));
        }
        return new()
        {
            ["queue"] = new JsonArray(counts),
            ["kinds"] = Shown.Table(
                await new JobKindTable(node.Store, db).ReadAsync(snapshot).ConfigureAwait(false),
                kind =>
                    new()
                    {
                        ["kind"] = kind.Name,
                        ["nodes"] = kind.Takers.Count,
                        ["meanMs"] = Math.Round(kind.MeanMs),
                    }
            ),
            ["jobs"] = Shown.Table(jobs, Row),
        };

        static JsonObject Row(Job job) =>
            new()
            {
                ["id"] = $"{job.Id}",
                ["kind"] = job.Kind,
                ["state"] = $"{job.State}",
                ["since"] = Shown.Time(job.Since),
                ["node"] = job.Node,
                ["attempts"] = job.Attempts,
                ["progress"] = Math.Round(job.Progress, 2),
                ["result"] = job.Result,
                ["error"] = job.Error,
            };
    }
}

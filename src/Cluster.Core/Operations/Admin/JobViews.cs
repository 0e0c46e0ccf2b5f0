using System.Text.Json.Nodes;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Builds the operators' view of jobs: the newest ones, or one with its input.</summary>
internal sealed class JobViews(NodeState node, StoreSession db)
{
    private readonly JobTable _table = new(node.Store, db);

    public Task<JsonObject> ReadAsync(AdminArguments arguments, int limit) =>
        arguments["id"].Length > 0 ? ReadOneAsync(arguments.Id("id")) : ReadNewestAsync(arguments, limit);

    private static string NoteOn(FailureAnswer answer) =>
        answer == FailureAnswer.Answered
            ? "Its workflow has gone on, or may have."
            : "Its entity has ignored the failure.";

    private async Task<JsonObject> ReadOneAsync(Guid id)
    {
        var job = await _table.FindAsync(id).ConfigureAwait(false)
            ?? throw new ArgumentException($"There is no job {id}.");
        var rows = await RowsAsync([job]).ConfigureAwait(false);
        rows[0]!["input"] = await _table.ReadInputAsync(id).ConfigureAwait(false);
        return new() { ["jobs"] = rows };
    }

    private async Task<JsonObject> ReadNewestAsync(AdminArguments arguments, int limit)
    {
        var counts = new JsonObject();
        List<(int Place, Job Job)> newest = [];
        var wantedKind = arguments["kind"].ToLowerInvariant();
        JobState[] states =
            arguments["state"].Length > 0
                ? [arguments.Choice<JobState>("state")]
                : [JobState.Running, JobState.Queued, JobState.Failed, JobState.Done, JobState.Cancelled];
        foreach (var state in states)
        {
            counts[$"{state}".ToLowerInvariant()] = await _table.CountAsync(state, wantedKind).ConfigureAwait(false);
            newest.AddRange((await _table.NewestAsync(state, wantedKind, limit).ConfigureAwait(false)).Index());
        }

        // The states share the rows in turns, and each gets at least one.
        var jobs = newest
            .OrderBy(found => found.Place)
            .TakeWhile((found, taken) => taken < limit || found.Place == 0)
            .Select(found => found.Job)
            .OrderBy(job => Array.IndexOf(states, job.State))
            .ToList();
        return new()
        {
            ["queue"] = new JsonArray(counts),
            ["kinds"] = ViewFormat.Table(
                await new JobKindTable(node.Store, db).ReadAsync(node.Snapshot).ConfigureAwait(false),
                kind =>
                    new()
                    {
                        ["kind"] = kind.Name,
                        ["nodes"] = kind.Takers.Count,
                        ["meanMs"] = Math.Round(kind.MeanMs),
                    }
            ),
            ["jobs"] = await RowsAsync(jobs).ConfigureAwait(false),
        };
    }

    private async Task<JsonArray> RowsAsync(List<Job> jobs)
    {
        var failed = jobs.Where(job => job.State == JobState.Failed).Select(job => job.Id);
        var answers = await _table.Failed.ReadAnswersAsync(failed).ConfigureAwait(false);
        var now = TimeProvider.System.GetUtcNow();
        return ViewFormat.Table(jobs, job => new()
            {
                ["id"] = $"{job.Id}",
                ["kind"] = job.Kind,
                ["state"] = $"{job.State}",
                ["since"] = ViewFormat.Time(job.Since),
                ["node"] = job.Node,
                ["attempts"] = job.Attempts,
                ["progress"] = Math.Round(job.Progress, 2),
                ["result"] = job.Result,
                ["error"] = job.Error,
                ["note"] =
                    answers.TryGetValue(job.Id, out var answer) ? NoteOn(answer)
                    : job.State == JobState.Queued && job.Since > now ? "It waits until the time shown."
                    : "",
            });
    }
}

using ActorCluster.Jobs;
using ActorCluster.Membership;
using PreparedAction = (string Description, System.Func<System.Threading.Tasks.Task<ActorCluster.Admin.Outcome>> Run);

namespace ActorCluster.Admin;

/// <summary>What operators can do with jobs: with one by its id, or with all of a kind.</summary>
/// <param name="node">The node's state.</param>
/// <param name="jobs">The application's access to jobs, which it may have decorated.</param>
/// <param name="client">The node's own access.</param>
internal sealed class JobOperations(NodeState node, IJobs jobs, JobClient client)
{
    private const int BatchSize = 2_000;

    public PreparedAction PrepareSubmit(AdminArguments arguments)
    {
        var kind = arguments.Required("kind");
        var input = arguments.Values.GetValueOrDefault("input") ?? "";
        var id = arguments["id"].Length > 0 ? arguments.Id("id") : Guid.CreateVersion7();
        if (arguments["delay"].StartsWith('-'))
            throw new ArgumentException(
                $"delay is '{arguments["delay"]}', which is in the past; leave it out to start at once."
            );
        var delay = arguments.Time("delay", JobClient.DelayMax);
        return ($"submit {kind}", async () =>
        {
            var submitted = delay is { } wait
                ? client.SubmitAfterAsync(wait, kind, input, id)
                : jobs.SubmitAsync(kind, input, id);
            return new(true, $"{await submitted.ConfigureAwait(false)}");
        });
    }

    public PreparedAction PrepareCancel(AdminArguments arguments)
    {
        if (KindIn(arguments) is not { } kind)
            return ChangeOne("cancel", arguments.Id("id"), jobs.CancelAsync);
        return ($"cancel jobs {kind}", async () =>
        {
            var count = await ChangeAllAsync((table, _) => table.CancelAsync(kind, BatchSize)).ConfigureAwait(false);
            return new(count > 0, $"{count} waiting jobs were cancelled.");
        });
    }

    public PreparedAction PrepareRetry(AdminArguments arguments)
    {
        if (KindIn(arguments) is { } kind)
            return ($"retry jobs {kind}", () => RetryAllAsync(kind));
        var id = arguments.Id("id");
        var (description, retry) = ChangeOne("retry", id, jobs.RetryAsync);
        return (description, async () =>
        {
            var outcome = await retry().ConfigureAwait(false);
            if (!outcome.Done)
                return new(false, $"{outcome.Reason} Nothing was retried; only a failed or cancelled job can be.");
            return await client.RetryWarningAsync(id).ConfigureAwait(false) is { } warning
                ? new(true, $"{outcome.Reason} Warning: {warning}")
                : outcome;
        });
    }

    public PreparedAction PrepareDismiss(AdminArguments arguments)
    {
        var kind = arguments.Required("kind").ToLowerInvariant();
        return ($"dismiss jobs {kind}", async () =>
        {
            var count = await ChangeAllAsync((table, before) => table.Failed.DismissAsync(kind, before, BatchSize))
                .ConfigureAwait(false);
            return new(count > 0, $"Failed jobs that now count as cancelled: {count}.");
        });
    }

    private static string? KindIn(AdminArguments arguments) =>
        arguments["id"].Length == 0 && arguments["kind"] is { Length: > 0 } kind ? kind.ToLowerInvariant() : null;

    private async Task<Outcome> RetryAllAsync(string kind)
    {
        var (failed, ignored) = await node
            .AdminConnection.ReadAsync(db => new FailedJobs(node.Store, db).CountAsync(kind))
            .ConfigureAwait(false);
        if (failed == 0)
            return new(false, $"No job of the kind '{kind}' has failed. See: actorcluster jobs --state failed");
        var count = await ChangeAllAsync((table, before) => table.Failed.RetryAsync(kind, before, BatchSize))
            .ConfigureAwait(false);
        var leftOut =
            failed > count
                ? $" Left out, because their workflows have gone on, or may have: {failed - count}. Retry those by id, if at all."
                : "";
        var untold =
            ignored > 0
                ? $" Warning: entities have ignored the failure of {ignored}, and will not learn the new result. "
                    + "If one waits for it, send it a command."
                : "";
        return new(count > 0, $"Failed jobs that are queued again: {count}.{leftOut}{untold}");
    }

    /// <summary>
    /// Repeats a change of one batch. It gets the time of the start, so that no job is changed twice.
    /// </summary>
    private async Task<int> ChangeAllAsync(Func<JobTable, long, Task<int>> change)
    {
        var connection = node.AdminConnection;
        var start = await connection
            .ReadAsync(db => db.CountAsync($"SELECT {node.Store.Sql.NowMs}"))
            .ConfigureAwait(false);
        var total = 0;
        for (var count = BatchSize; count == BatchSize; total += count)
            count = await connection
                .TransactAsync(db => change(new JobTable(node.Store, db), start))
                .ConfigureAwait(false);
        return total;
    }

    private PreparedAction ChangeOne(string action, Guid id, Func<Guid, CancellationToken, Task<bool>> change) =>
        ($"{action} job {id}", async () =>
            new(
                await change(id, default).ConfigureAwait(false),
                await jobs.FindAsync(id).ConfigureAwait(false) is { } job
                    ? $"The job is {$"{job.State}".ToLowerInvariant()}."
                    : "There is no such job."
            )
        );
}

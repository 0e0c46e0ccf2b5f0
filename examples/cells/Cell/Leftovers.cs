using System.Diagnostics;
using ActorCluster.History;

namespace Cell;

/// <summary>What a cell has of a tenant that is neither moved nor deleted with its rooms.</summary>
internal sealed class Leftovers(string tenant, IRoomTransfers transfers)
{
    /// <summary>
    /// Gives active jobs, such as an assistant's answers, time to end. Returns whether it has waited.
    /// </summary>
    public async Task<bool> WaitForJobsAsync(TimeSpan limit, Action<string> report, CancellationToken cancel)
    {
        var hasWaited = false;
        for (
            var since = Stopwatch.StartNew();
            since.Elapsed < limit && (await CountAsync(cancel)).ActiveJobs > 0;
            hasWaited = true
        )
        {
            if (!hasWaited)
                report("Waiting for the tenant's jobs.");
            await Task.Delay(200, cancel);
        }

        return hasWaited;
    }

    /// <summary>Returns a list for the operator, which is empty if there are none.</summary>
    public async Task<string> ListAsync(bool exceptActiveJobs, CancellationToken cancel)
    {
        var has = await CountAsync(cancel);
        (string What, long Count)[] counts =
        [
            ("conferences", has.Conferences),
            ("entities", has.Entities),
            ("conversations with outsiders", has.SharedConversations),
            ($"delayed jobs whose input has '{tenant}'", has.Jobs - has.ActiveJobs),
            ("running or due jobs", exceptActiveJobs ? 0 : has.ActiveJobs),
        ];
        return string.Join(", ", counts.Where(one => one.Count > 0).Select(one => $"{one.What} ({one.Count})"));
    }

    private Task<PrefixContents> CountAsync(CancellationToken cancel) =>
        transfers.CountAsync(People.PrefixOf(tenant), cancel);
}

namespace ActorCluster.Jobs;

/// <summary>
/// The jobs that take turns with others as one: a kind, or one <c>Part</c> of a kind, such as an assistant's answers.
/// </summary>
internal readonly record struct JobLane(string Kind, string Part = "");

/// <summary>
/// A job that waits for a slot or has one. <c>Owner</c> stands for the user for whom it runs; 0 for none. Without an
/// <c>Id</c>, it is whichever job of its kind is the oldest.
/// </summary>
internal readonly record struct JobClaim(JobLane Lane, long Owner = 0, string Id = "");

/// <summary>The <see cref="JobShare.LimitFor"/> of a lane, and whether the node keeps slots free for others.</summary>
internal readonly record struct JobLimit(int Slots, bool KeepsReserve);

/// <summary>Decides which of the waiting jobs get a node's free slots. Not thread-safe.</summary>
/// <remarks>
/// A running job is never interrupted, so a newcomer can start at once only if a slot was kept free for it.
/// </remarks>
internal sealed class JobTurns
{
    private readonly Dictionary<JobLane, long> _lastTurns = [];
    private Dictionary<long, long> _lastOwnerTurns = [];
    private long _turn;
    private long _ownerTurn;

    /// <summary>Returns both the most slots that one user gets, and the most that are kept free.</summary>
    public static int QuarterOf(int slots) => Math.Max(1, slots / 4);

    /// <param name="limits">The lanes that the node may run.</param>
    /// <param name="running">The node's running jobs.</param>
    /// <param name="waiting">The candidates, in the order of each lane's queue.</param>
    public List<JobClaim> Choose(
        IReadOnlyDictionary<JobLane, JobLimit> limits,
        IReadOnlyList<JobClaim> running,
        IEnumerable<JobClaim> waiting
    )
    {
        var byLane = running.CountBy(job => job.Lane).ToDictionary();
        var byOwner = running.Where(job => job.Owner != 0).CountBy(job => job.Owner).ToDictionary();
        var queues = waiting.GroupBy(job => (job.Lane, job.Owner)).Select(jobs => new Queue<JobClaim>(jobs)).ToList();
        // Only waiting users are remembered. A newcomer goes before the user who had the last turn.
        if (queues.Exists(queue => queue.Peek().Owner != 0))
            _lastOwnerTurns = queues
                .Select(queue => queue.Peek().Owner)
                .Distinct()
                .ToDictionary(owner => owner, owner => _lastOwnerTurns.GetValueOrDefault(owner, _ownerTurn - 1));
        List<JobClaim> chosen = [];
        while (
            queues.Where(queue => queue.Count > 0 && MayStart(queue.Peek())).MinBy(queue => RankOf(queue.Peek()))
                is { } next
        )
        {
            var job = next.Dequeue();
            chosen.Add(job);
            _lastTurns[job.Lane] = ++_turn;
            byLane[job.Lane] = byLane.GetValueOrDefault(job.Lane) + 1;
            if (job.Owner == 0)
                continue;
            byOwner[job.Owner] = byOwner.GetValueOrDefault(job.Owner) + 1;
            _lastOwnerTurns[job.Owner] = ++_ownerTurn;
        }
        return chosen;

        (int, long, int, long) RankOf(JobClaim job) =>
            (
                byLane.GetValueOrDefault(job.Lane),
                _lastTurns.GetValueOrDefault(job.Lane),
                byOwner.GetValueOrDefault(job.Owner),
                _lastOwnerTurns.GetValueOrDefault(job.Owner)
            );

        bool MayStart(JobClaim job)
        {
            var (slots, keepsReserve) = limits[job.Lane];
            var free = slots - running.Count - chosen.Count;
            var quarter = QuarterOf(slots);
            if (!keepsReserve)
                return free > 0;
            if (byOwner.TryGetValue(job.Owner, out var owned))
                return owned < quarter && free > quarter;
            var idleLanes = byLane.ContainsKey(job.Lane) ? limits.Keys.Count(lane => !byLane.ContainsKey(lane)) : 0;
            return free > Math.Min(quarter, idleLanes);
        }
    }
}

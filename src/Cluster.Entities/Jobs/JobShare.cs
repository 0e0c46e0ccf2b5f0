namespace ActorCluster.Jobs;

/// <summary>A kind of job, with the nodes that can run it.</summary>
/// <param name="Name">The kind's name.</param>
/// <param name="MeanMs">The average duration in milliseconds, or 0 before the first run.</param>
/// <param name="Takers">The incarnation ids of the members that have this kind and accept jobs.</param>
internal sealed record JobKind(string Name, double MeanMs, IReadOnlyCollection<long> Takers);

/// <summary>
/// Decides how many jobs a node takes. Jobs are not assigned by the controller: each node takes them from the job
/// table, so work continues while the controller moves.
/// </summary>
/// <param name="Options">The cluster's job settings.</param>
/// <param name="Controller">The incarnation that runs the controller, or 0 for none.</param>
/// <param name="OnController">The number of jobs that are running on the controller's node.</param>
internal sealed record JobShare(JobOptions Options, long Controller, int OnController)
{
    /// <summary>
    /// Returns a node incarnation's limit for a kind. The node takes a job of this kind only while the number of all
    /// its running jobs, of any kind, is below the limit.
    /// </summary>
    public int LimitFor(long incarnationId, JobKind kind)
    {
        if (Options.AtOnce == 0 || !kind.Takers.Contains(incarnationId))
            return 0;
        if (!Options.EnableLoadbalance)
            return incarnationId == Controller ? Options.AtOnce : 0;
        // The controller's node gets the first jobs of a short kind, up to ControllerRequestSize running jobs. Other
        // nodes take jobs of that kind only once it has that many. It takes more, or takes jobs of a long kind, only if
        // no other node can run the kind.
        var isShort = Options.ControllerThreshold == 0 || kind.MeanMs < Options.ControllerThreshold;
        var reservedForController = isShort && kind.Takers.Contains(Controller) ? Options.ControllerRequestSize : 0;
        if (incarnationId != Controller)
            return OnController < reservedForController ? 0 : Options.AtOnce;
        return kind.Takers.Count == 1 ? Math.Max(Options.ControllerRequestSize, Options.AtOnce) : reservedForController;
    }

    /// <summary>
    /// Returns whether a node keeps slots free. The controller's node does not while others wait for it to be full.
    /// </summary>
    public bool KeepsReserve(long incarnationId, JobKind kind) =>
        incarnationId != Controller || !Options.EnableLoadbalance || kind.Takers.Count == 1;
}

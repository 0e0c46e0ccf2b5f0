namespace ActorCluster.Jobs;

/// <summary>A kind of job as a node sees it.</summary>
/// <param name="Name">Of the kind.</param>
/// <param name="MeanMs">Its average run time; 0 before the first.</param>
/// <param name="Takers">Members that have it, and take jobs.</param>
internal sealed record JobKind(string Name, double MeanMs, IReadOnlyCollection<long> Takers);

/// <summary>Which jobs a node takes. Nobody hands them out: each asks the ledger, so work goes on while the controller moves.</summary>
/// <param name="Options">The cluster's.</param>
/// <param name="Controller">The incarnation that runs the controller; 0 for none.</param>
/// <param name="OnController">Jobs that run there.</param>
internal sealed record JobShare(JobOptions Options, long Controller, int OnController)
{
    /// <summary>An incarnation takes jobs of this kind while it runs fewer than this many of all kinds.</summary>
    public int Of(long incarnationId, JobKind kind)
    {
        if (Options.AtOnce == 0 || !kind.Takers.Contains(incarnationId))
            return 0;
        if (!Options.EnableLoadbalance)
            return incarnationId == Controller ? Options.AtOnce : 0;
        var isShort = Options.ControllerThreshold == 0 || kind.MeanMs < Options.ControllerThreshold;
        var staying = isShort && kind.Takers.Contains(Controller) ? Options.ControllerRequestSize : 0;
        if (incarnationId != Controller)
            return OnController < staying ? 0 : Options.AtOnce;
        return kind.Takers.Count == 1 ? Math.Max(Options.ControllerRequestSize, Options.AtOnce) : staying;
    }
}

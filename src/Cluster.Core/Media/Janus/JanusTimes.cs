namespace ActorCluster.Media.Janus;

/// <summary>How long Janus may be silent. Tests shorten what they would wait for.</summary>
internal sealed record JanusTimes
{
    /// <summary>One that gives no answer for so long cannot be used. It is asked twice a second, so that is known within 3 s of its last answer.</summary>
    public TimeSpan AnswerMax { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>One that is silent for so long is killed: it hardly ever comes back, and browsers have given up by then.</summary>
    public TimeSpan SilenceMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>One that keeps relay ports open is restarted when it has had no room for so long.</summary>
    public TimeSpan IdleBeforeRestart { get; init; } = TimeSpan.FromSeconds(5);
}

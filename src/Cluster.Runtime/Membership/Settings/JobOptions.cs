namespace ActorCluster.Jobs;

/// <summary>Where jobs run and for how long. All nodes share it, and it can be changed while they run.</summary>
public sealed class JobOptions
{
    /// <summary>False: all jobs run on the controller's node.</summary>
    public bool EnableLoadbalance { get; set; } = true;

    /// <summary>So many jobs at a time stay on the controller's node before others get any, 0 to 1,000. With 0 it runs only what no other node can.</summary>
    public int ControllerRequestSize { get; set; }

    /// <summary>In milliseconds: only kinds whose average run time is below it stay there. 0: all kinds.</summary>
    public int ControllerThreshold { get; set; }

    /// <summary>Jobs that a node runs at a time, 0 to 1,000; 0 holds all back.</summary>
    public int AtOnce { get; set; } = 16;

    /// <summary>How often a job may throw or be late before it has failed, 1 to 100.</summary>
    public int Attempts { get; set; } = 3;

    /// <summary>For one attempt, 1 s to 7 days.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromHours(1);

    /// <summary>Jobs that may wait, 1 to 1,000,000; counted once a second.</summary>
    public int QueueMax { get; set; } = 100_000;

    /// <summary>How many of the newest that are done stay in the ledger, and as many failed and cancelled ones; 100 to 1,000,000.</summary>
    public int Keep { get; set; } = 100_000;

    internal IEnumerable<string> Faults()
    {
        (string Key, int Value, int Least, int Most)[] numbers =
        [
            (nameof(ControllerRequestSize), ControllerRequestSize, 0, 1_000), (nameof(ControllerThreshold), ControllerThreshold, 0, int.MaxValue),
            (nameof(AtOnce), AtOnce, 0, 1_000), (nameof(Attempts), Attempts, 1, 100), (nameof(QueueMax), QueueMax, 1, 1_000_000), (nameof(Keep), Keep, 100, 1_000_000),
        ];
        foreach (var (key, value, least, most) in numbers)
            if (value < least || value > most) yield return $"Cluster:Jobs:{key} is {value}; give {least} to {most}.";
        if (Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromDays(7)) yield return $"Cluster:Jobs:Timeout is {Timeout}; give 00:00:01 to 7.00:00:00.";
    }
}

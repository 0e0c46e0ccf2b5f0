namespace ActorCluster.Jobs;

/// <summary>
/// Where jobs run and for how long. All nodes share these settings, which can be changed at run time.
/// </summary>
/// <remarks>
/// "The controller's node" is the node that currently runs the controller <c>node-controller</c>, which runs schedules
/// and hooks.
/// </remarks>
public sealed class JobOptions
{
    /// <summary>If false, all jobs run on the controller's node.</summary>
    public bool EnableLoadbalance { get; set; } = true;

    /// <summary>
    /// How many concurrent jobs the controller's node takes before other nodes get any, 0 to 1,000. The value also
    /// replaces <see cref="AtOnce"/> as that node's limit, even if it is higher. Beyond this limit, the node takes only
    /// jobs of kinds that no other node can run. With 0, it runs only jobs of such kinds.
    /// </summary>
    public int ControllerRequestSize { get; set; }

    /// <summary>
    /// <see cref="ControllerRequestSize"/> applies only to job kinds whose average run time is below this many
    /// milliseconds. With 0, it applies to all kinds.
    /// </summary>
    public int ControllerThreshold { get; set; }

    /// <summary>
    /// How many jobs a node runs concurrently, 0 to 1,000; 0 holds all jobs back. For the controller's node, see also
    /// <see cref="ControllerRequestSize"/>.
    /// </summary>
    public int AtOnce { get; set; } = 16;

    /// <summary>How many times a job may throw or time out before it counts as failed, 1 to 100.</summary>
    public int Attempts { get; set; } = 3;

    /// <summary>The timeout of one attempt, 1 s to 7 days.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromHours(1);

    /// <summary>The maximum number of waiting jobs, 1 to 1,000,000. They are counted once a second.</summary>
    public int QueueMax { get; set; } = 100_000;

    /// <summary>
    /// How many of the newest completed jobs stay in the job table; as many failed and cancelled ones stay too. 100 to
    /// 1,000,000.
    /// </summary>
    public int Keep { get; set; } = 100_000;

    internal IEnumerable<string> Validate()
    {
        (string Key, int Value, int Least, int Most)[] numbers =
        [
            (nameof(ControllerRequestSize), ControllerRequestSize, 0, 1_000),
            (nameof(ControllerThreshold), ControllerThreshold, 0, int.MaxValue),
            (nameof(AtOnce), AtOnce, 0, 1_000),
            (nameof(Attempts), Attempts, 1, 100),
            (nameof(QueueMax), QueueMax, 1, 1_000_000),
            (nameof(Keep), Keep, 100, 1_000_000),
        ];
        foreach (var (key, value, least, most) in numbers)
            if (value < least || value > most)
                yield return $"Cluster:Jobs:{key} is {value}; give {least} to {most}.";
        if (Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromDays(7))
            yield return $"Cluster:Jobs:Timeout is {Timeout}; give 00:00:01 to 7.00:00:00.";
    }
}

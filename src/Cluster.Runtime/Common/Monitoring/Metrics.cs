namespace ActorCluster.Common;

/// <summary>The declaration of one instrument.</summary>
/// <param name="Name">Dashboards and alerts depend on it, so it must never change.</param>
/// <param name="Unit">A UCUM unit, as OpenTelemetry uses them.</param>
/// <param name="Description">Exporters and the manual show it.</param>
/// <param name="Tags">The names of the tags that its measurements may have.</param>
internal sealed record Metric(string Name, string Unit, string Description, params string[] Tags);

/// <summary>
/// A node reports these metrics through the .NET meter <c>ActorCluster</c>. They contain no names of users or rooms.
/// </summary>
/// <remarks>docs/reference/metrics.md is generated from this class.</remarks>
internal static class Metrics
{
    public const string MethodTag = "rpc.method";
    public const string ErrorTag = "error.type";
    public const string JobKindTag = "actorcluster.job.kind";
    public const string JobStateTag = "actorcluster.job.state";

    public static readonly Metric NodeServing = new(
        "actorcluster.node.serving",
        "{node}",
        "1 while this node is a member and reaches the database."
    );

    public static readonly Metric MembersHeard = new(
        "actorcluster.members.heard",
        "{node}",
        "Members that this node can reach, itself included."
    );

    public static readonly Metric NodeFindings = new(
        "actorcluster.node.findings",
        "{finding}",
        "Errors and warnings that diagnostics report, including those about backups, email and checkers."
    );

    public static readonly Metric Condition = new(
        "actorcluster.condition",
        "{condition}",
        "1 for each code among this node's findings. The severity is fault or warning.",
        "actorcluster.condition.code",
        "actorcluster.condition.severity"
    );

    public static readonly Metric TaskFailing = new(
        "actorcluster.task.failing",
        "s",
        "How long a background task has been failing or hanging; 0 while it works.",
        "actorcluster.task.name"
    );

    public static readonly Metric ControllersHeld = new(
        "actorcluster.controllers.held",
        "{controller}",
        "Controllers that run on this node."
    );

    public static readonly Metric Messages = new(
        "actorcluster.messages",
        "{message}",
        "Messages that were sent through this node and stored."
    );

    public static readonly Metric RoomCallDuration = new(
        "actorcluster.room.call.duration",
        "s",
        "The time from sending a command to a room until its reply arrives, including retries.",
        MethodTag,
        ErrorTag
    );

    public static readonly Metric ClientConnections = new(
        "actorcluster.client.connections",
        "{connection}",
        "Client connections of this node."
    );

    public static readonly Metric ClientLimit = new(
        "actorcluster.client.limit",
        "{connection}",
        "The connection limit of this node, Cluster:Limits:Connections."
    );

    public static readonly Metric ClientOverloads = new(
        "actorcluster.client.overloads",
        "{command}",
        "Commands that were rejected with Busy because rooms could not keep up."
    );

    public static readonly Metric DiskFree = new(
        "actorcluster.disk.free",
        "By",
        "Free space on the disk of the SQLite file, or else of the data folder."
    );

    public static readonly Metric DatabaseCopies = new(
        "actorcluster.database.copies",
        "{copy}",
        "On PostgreSQL: 2 while a standby confirms each commit, else 1."
    );

    public static readonly Metric DatabaseHosts = new(
        "actorcluster.database.hosts",
        "{host}",
        "On PostgreSQL: the number of hosts in the connection string."
    );

    public static readonly Metric DatabaseStandbyLag = new(
        "actorcluster.database.standby.lag",
        "By",
        "On PostgreSQL: the amount of write-ahead log that the slowest standby has not flushed yet."
    );

    public static readonly Metric BackupAge = new(
        "actorcluster.backup.age",
        "s",
        "The age of the cluster's last backup. It is absent until there is a backup."
    );

    public static readonly Metric JobDuration = new(
        "actorcluster.job.duration",
        "s",
        "The duration of each attempt to run a job, tagged with the job's state after the attempt.",
        JobKindTag,
        JobStateTag
    );

    public static readonly Metric JobsQueued = new(
        "actorcluster.jobs.queued",
        "{job}",
        "The number of queued jobs, without those that wait for their delay. "
            + "Only the node that runs node-controller counts them; other nodes report 0."
    );

    public static readonly Metric MediaUp = new(
        "actorcluster.media.up",
        "{server}",
        "1 while this node's media server can be used, else 0."
    );

    public static readonly Metric MediaLoad = new(
        "actorcluster.media.load",
        "1",
        "Load of this node's media server; 1 is its machine's capacity."
    );

    public static readonly Metric MediaConferences = new(
        "actorcluster.media.conferences",
        "{conference}",
        "Conferences that use this node's media server."
    );

    public static readonly Metric MediaParticipants = new(
        "actorcluster.media.participants",
        "{participant}",
        "Participants who use this node's media server."
    );

    public static readonly Metric MediaConnections = new(
        "actorcluster.media.connections",
        "{connection}",
        "WebRTC connections to this node's media server, up to two per participant."
    );

    public static readonly Metric MediaRelays = new(
        "actorcluster.media.relays",
        "{stream}",
        "Streams that this node's media server receives from other media servers."
    );

    public static readonly Metric SearchBacklog = new(
        "actorcluster.search.backlog",
        "{event}",
        "The number of events that are not in the search index yet. Only the node that builds it reports " + "them."
    );

    public static readonly Metric FeedLag = new(
        "actorcluster.feed.lag",
        "s",
        "The age of the oldest event that a feed handler has not handled. Only the handler's node reports it.",
        "actorcluster.feed.name"
    );
}

namespace ActorCluster.Diagnosis;

/// <summary>
/// Each problem that a node finds has one of these codes, which never change. A node with a fault is not ready, while
/// one with a warning keeps serving.
/// </summary>
/// <remarks>docs/reference/conditions.md is generated from this class. Each <c>value</c> is the severity.</remarks>
internal static class Codes
{
    /// <summary>
    /// A shard region, which hosts a node's sharded actors, gets no reply from the coordinator that places its shards.
    /// The oldest node restarts after three checks, and others after six. A long overload has the same effect. For your
    /// application's own regions, it is only a warning.
    /// </summary>
    /// <value>Fault</value>
    public const string NoCoordinator = "no-coordinator";

    /// <summary>
    /// A sharded actor runs on two nodes. Both restart, unless they disagree on its shard. In that case, give all nodes
    /// the same message extractor and number of shards.
    /// </summary>
    /// <value>Fault</value>
    public const string AliveTwice = "alive-twice";

    /// <summary>
    /// A table has lost its unique key. Rooms write nothing until you run the SQL that the finding names.
    /// </summary>
    /// <value>Fault</value>
    public const string NoUniqueKey = "no-unique-key";

    /// <summary>The journal has a duplicate sequence number. <c>actorcluster check</c> says how to repair it.</summary>
    /// <value>Fault</value>
    public const string TwoWriters = "two-writers";

    /// <summary>
    /// Writes to the database fail, or no commit has completed for 10 s. It ends when a test write succeeds.
    /// </summary>
    /// <value>Fault</value>
    public const string WritesFail = "writes-fail";

    /// <summary>The database has corrupt data. Restore a backup. It lasts until the node restarts.</summary>
    /// <value>Fault</value>
    public const string Damaged = "damaged";

    /// <summary>A history lacks events. Restore a backup.</summary>
    /// <value>Fault, only in <c>check</c></value>
    public const string LostEvents = "lost-events";

    /// <summary>A file store has a problem, such as a lost file.</summary>
    /// <value>Fault or warning, only in <c>check</c></value>
    public const string Files = "files";

    /// <summary>No PostgreSQL standby confirms commits, although there should be one.</summary>
    /// <value>Warning</value>
    public const string OneCopy = "one-copy";

    /// <summary>A background task has been failing for 15 s, or hangs. That includes the scheduled backups.</summary>
    /// <value>Warning</value>
    public const string TaskFails = "task-fails";

    /// <summary>Backups were scheduled, but no running node has <c>Cluster:Backup:Folder</c> any more.</summary>
    /// <value>Warning</value>
    public const string BackupUnhosted = "backup-unhosted";

    /// <summary>
    /// The last backup is older than <c>Cluster:Backup:MaxAge</c>. Without that setting, a cluster outside the
    /// environment Development has had no backup and no schedule for its first hour.
    /// </summary>
    /// <value>Warning</value>
    public const string BackupOld = "backup-old";

    /// <summary>The last backup lacks files or events.</summary>
    /// <value>Warning</value>
    public const string BackupIncomplete = "backup-incomplete";

    /// <summary>
    /// A backup is kept beyond <c>Cluster:Backup:Keep</c>, because it may have the only copy of something.
    /// </summary>
    /// <value>Warning</value>
    public const string BackupKept = "backup-kept";

    /// <summary>
    /// The backup folder is on the database's disk, has lost its backups, or has one that cannot be used.
    /// </summary>
    /// <value>Warning</value>
    public const string BackupFolder = "backup-folder";

    /// <summary>The database is a copy, or was moved or upgraded, and no operator has confirmed that.</summary>
    /// <value>Warning</value>
    public const string DatabaseMoved = "database-moved";

    /// <summary>A setting of PostgreSQL can lose or reject data, or hides the standbys' state.</summary>
    /// <value>Warning</value>
    public const string DatabaseUnsafe = "database-unsafe";

    /// <summary>PostgreSQL has few connections left.</summary>
    /// <value>Warning</value>
    public const string DatabaseConnections = "database-connections";

    /// <summary>A file store cannot be used, or is not configured on a node.</summary>
    /// <value>Warning</value>
    public const string FileStoreFails = "file-store-fails";

    /// <summary>A node has found a file lost or damaged.</summary>
    /// <value>Warning</value>
    public const string FilesLost = "files-lost";

    /// <summary>Files belong to the cluster of which this database is a copy, so erasures leave them.</summary>
    /// <value>Warning</value>
    public const string FilesBorrowed = "files-borrowed";

    /// <summary>A file store has objects that the database does not know, or another database has adopted it.</summary>
    /// <value>Warning</value>
    public const string FilesUnknown = "files-unknown";

    /// <summary>
    /// Jobs of a kind have failed for good within the last day, and no workflow has taken that up. It ends when they
    /// are retried or dismissed.
    /// </summary>
    /// <value>Warning</value>
    public const string JobsFailed = "jobs-failed";

    /// <summary>A job has failed five times, and is still retried.</summary>
    /// <value>Warning</value>
    public const string JobsFailing = "jobs-failing";

    /// <summary>Jobs keep running although they were cancelled.</summary>
    /// <value>Warning</value>
    public const string JobsHang = "jobs-hang";

    /// <summary>The job queue is full.</summary>
    /// <value>Warning</value>
    public const string JobQueueFull = "job-queue-full";

    /// <summary>A schedule matches no future time.</summary>
    /// <value>Warning</value>
    public const string ScheduleEnded = "schedule-ended";

    /// <summary>An effect keeps failing.</summary>
    /// <value>Warning</value>
    public const string EffectStuck = "effect-stuck";

    /// <summary>Within the last hour, a receiver has rejected an effect, and no rule has taken that up.</summary>
    /// <value>Warning</value>
    public const string EffectsDropped = "effects-dropped";

    /// <summary>A feed handler or webhook keeps failing at an event.</summary>
    /// <value>Warning</value>
    public const string FeedStuck = "feed-stuck";

    /// <summary>
    /// A report that only an admin can see has been open for an hour, and no handler or webhook gets reports.
    /// </summary>
    /// <value>Warning</value>
    public const string ReportsUnseen = "reports-unseen";

    /// <summary>An entity's timer keeps failing.</summary>
    /// <value>Warning</value>
    public const string TimerFails = "timer-fails";

    /// <summary>
    /// The stored events or states of a kind of entity do not fit its types, or its rules have a flaw.
    /// </summary>
    /// <value>Warning</value>
    public const string EntityData = "entity-data";

    /// <summary>The entities of a kind cannot be found by their keys.</summary>
    /// <value>Warning</value>
    public const string EntityKeys = "entity-keys";

    /// <summary>No member, or only some of a role's members, can host a kind of sharded actor.</summary>
    /// <value>Warning</value>
    public const string NoHost = "no-host";

    /// <summary>A controller waits for a node that is not a member.</summary>
    /// <value>Warning</value>
    public const string ControllerWaits = "controller-waits";

    /// <summary>A checker, or the hook <c>ControllerStart</c>, fails.</summary>
    /// <value>Warning</value>
    public const string CheckerFails = "checker-fails";

    /// <summary>Notifications cannot be delivered.</summary>
    /// <value>Warning</value>
    public const string NotifyFails = "notify-fails";

    /// <summary>Two nodes reach each other only through a third.</summary>
    /// <value>Warning</value>
    public const string LinkRelayed = "link-relayed";

    /// <summary>Nodes have different settings under <c>Cluster:Retention</c>. The longest one applies.</summary>
    /// <value>Warning</value>
    public const string RetentionDiffers = "retention-differs";

    /// <summary>The search index is being built.</summary>
    /// <value>Warning</value>
    public const string SearchIndexing = "search-indexing";

    /// <summary>A setting of the node or of Akka.NET is unsafe, or is probably a mistake.</summary>
    /// <value>Warning</value>
    public const string Configuration = "configuration";
}

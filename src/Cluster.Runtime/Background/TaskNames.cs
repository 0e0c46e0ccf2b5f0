namespace ActorCluster.Background;

/// <summary>
/// Nodes do some work in the background. If one of these tasks fails, the chat goes on, and the node reports the cause.
/// "One node" is chosen from the members, preferably one that is not being drained. A draining node and a front end
/// leave a task to other nodes where they can.
/// </summary>
/// <remarks>
/// docs/reference/tasks.md is generated from this class. Each <c>value</c> says where the task runs.
/// </remarks>
internal static class TaskNames
{
    /// <summary>Finds and stores the mentions in new messages.</summary>
    /// <value>One node</value>
    public const string Mentions = "mentions";

    /// <summary>Opens and closes conditions, and looks for failed jobs and for backups that have stopped.</summary>
    /// <value>One node</value>
    public const string Conditions = "conditions";

    /// <summary>Indexes the replies to each message.</summary>
    /// <value>One node</value>
    public const string Threads = "threads";

    /// <summary>Records which messages do not count as unread.</summary>
    /// <value>One node</value>
    public const string UnreadCounts = "unread-counts";

    /// <summary>Builds the search index.</summary>
    /// <value>One node</value>
    public const string SearchIndex = "search-index";

    /// <summary>Tells rooms and open pages what an import has added, every 3 s.</summary>
    /// <value>One node</value>
    public const string Imports = "imports";

    /// <summary>Records which parts of the history concern each user, for exports and erasures.</summary>
    /// <value>One node</value>
    public const string UserIndex = "user-index";

    /// <summary>Erases users' data.</summary>
    /// <value>One node</value>
    public const string Erasure = "erasure";

    /// <summary>With ASP.NET Core Identity: announces changed accounts to the other nodes.</summary>
    /// <value>Each node</value>
    public const string AccountChanges = "account-changes";

    /// <summary>With ASP.NET Core Identity: closes the connections of changed accounts.</summary>
    /// <value>Each node</value>
    public const string SignIns = "sign-ins";

    /// <summary>With ASP.NET Core Identity: finds the accounts that were changed by SQL, every 10 s.</summary>
    /// <value>Each node</value>
    public const string SignInSweep = "sign-in-sweep";

    /// <summary>With ASP.NET Core Identity: requests the erasure of deleted accounts.</summary>
    /// <value>One node</value>
    public const string DeletedAccounts = "deleted-accounts";

    /// <summary>With ASP.NET Core Identity: forgets expired sign-outs, every 10 minutes.</summary>
    /// <value>One node</value>
    public const string AccountEvents = "account-events";

    /// <summary>Carries out moderators' removals and interrupted decisions, and deletes expired reports.</summary>
    /// <value>One node</value>
    public const string Reports = "reports";

    /// <summary>With Web Push: sends the waiting pushes.</summary>
    /// <value>One node</value>
    public const string Push = "push";

    /// <summary>With Web Push: forgets the devices whose sign-in has expired, once an hour.</summary>
    /// <value>One node</value>
    public const string PushDevices = "push-devices";

    /// <summary>Fires the timers of one kind of entity.</summary>
    /// <value>One node</value>
    public const string TimersPrefix = "timers-";

    /// <summary>Rebuilds the keys of one kind of entity.</summary>
    /// <value>Each node of the kind checks, and one rebuilds</value>
    public const string KeysPrefix = "keys-";

    /// <summary>Retries the effects that have failed or were left by a crash.</summary>
    /// <value>One node for each kind of receiver</value>
    public const string Effects = "effects";

    /// <summary>Removes the emptied rows of deleted entities, every 30 s.</summary>
    /// <value>One node</value>
    public const string DeletedEntities = "deleted-entities";

    /// <summary>
    /// Searches the file stores for objects that the database does not know, once a day. It runs only if a file store
    /// outside the database is configured.
    /// </summary>
    /// <value>One node</value>
    public const string FileCensus = "file-census";

    /// <summary>Deletes expired events, about once an hour in the whole cluster.</summary>
    /// <value>Each node that hosts rooms</value>
    public const string Retention = "retention";

    /// <summary>Removes the messages and files of deleted rooms, every 30 s.</summary>
    /// <value>Each node that hosts rooms</value>
    public const string DeletedRooms = "deleted-rooms";

    /// <summary>Removes the contents of deleted files, once an hour, and 5 s after a failed deletion.</summary>
    /// <value>Each node that hosts rooms</value>
    public const string FileCleanup = "file-cleanup";

    /// <summary>
    /// Interrupts streamed messages that are no longer being written, but were never completed. It runs every 30 s.
    /// </summary>
    /// <value>Each node that hosts rooms</value>
    public const string StreamedMessages = "streamed-messages";

    /// <summary>Checks every 30 s that the file stores respond, and whether a lost file has reappeared.</summary>
    /// <value>Each node</value>
    public const string FileStores = "file-stores";

    /// <summary>Runs jobs.</summary>
    /// <value>Each node that has registered a kind of job</value>
    public const string Jobs = "jobs";

    /// <summary>Samples the node's usage for the control centre, every 10 s.</summary>
    /// <value>Each node</value>
    public const string Usage = "usage";

    /// <summary>Stores the states of the node's tasks in the database.</summary>
    /// <value>Each node</value>
    public const string TaskReport = "task-report";

    /// <summary>Queues scheduled jobs.</summary>
    /// <value>As a controller</value>
    public const string Schedules = "schedules";

    /// <summary>Makes a backup if one is due.</summary>
    /// <value>As a controller</value>
    public const string Backup = "backup";

    /// <summary>Reads new events for one feed handler.</summary>
    /// <value>As a controller</value>
    public const string FeedPrefix = "feed-";

    /// <summary>Sends notifications to operators, as <c>notify-mail</c> and <c>notify-webhook</c>.</summary>
    /// <value>In the controller <c>notifications</c></value>
    public const string NotifyPrefix = "notify-";
}

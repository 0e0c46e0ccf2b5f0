namespace ActorCluster.Background;

/// <summary>
/// Nodes do some work in the background. If one of these tasks fails, the chat goes on, and the node reports the cause.
/// "One node" is chosen from the members, preferably one that is not being drained. A draining node and a front end
/// leave a task to other nodes where they can.
/// </summary>
/// <remarks>
/// docs/reference/tasks.md is generated from this class, and from the modules' constants whose names end with "Task".
/// Each <c>value</c> says where the task runs.
/// </remarks>
internal static class TaskNames
{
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

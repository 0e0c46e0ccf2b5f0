using System.Collections.Immutable;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Feed;
using ActorCluster.Files;
using ActorCluster.Hooks;
using ActorCluster.Import;
using ActorCluster.Jobs;
using ActorCluster.Media;
using ActorCluster.Membership;
using ActorCluster.Notifications;
using ActorCluster.Placement;

namespace ActorCluster.Hosting;

/// <summary>Settings of a node, bound from the section <c>Cluster</c>.</summary>
public sealed class ClusterOptions : ISettingsRoot
{
    /// <summary>This node.</summary>
    public NodeOptions Node { get; set; } = new();

    /// <summary>
    /// Node names in the clients' failover order, separated by commas; if empty, nodes are ordered by age. Nodes discover each
    /// other through the database.
    /// </summary>
    public string Hosts { get; set; } = "";

    /// <summary>How the host list that a client receives is ordered.</summary>
    public Affinity Affinity { get; set; } = Affinity.List;

    /// <summary>
    /// Origins of web pages that may open client connections (<c>https://chat.example.com</c>), separated by commas, beside the
    /// node's own and the members' client URLs.
    /// </summary>
    public string Origins { get; set; } = "";

    /// <summary>The cluster's database.</summary>
    public StoreOptions Store { get; set; } = new();

    /// <summary>This node's data folder, on a local file system; made if missing.</summary>
    public string Data { get; set; } = "data";

    /// <summary>
    /// The cluster's secret, the same on every node: links between nodes are encrypted by it, and session tokens signed. Two
    /// values, separated by a comma, while it is being rotated: the first is used, both are accepted.
    /// </summary>
    public string Secret { get; set; } = "";

    /// <summary>Which side survives a network partition. Until it is downed, the other side may show stale history and presence.</summary>
    public DowningOptions Downing { get; set; } = new();

    /// <summary>Audio and video of conferences on this node.</summary>
    public MediaOptions Media { get; set; } = new();

    /// <summary>Which node's media server a conference uses.</summary>
    public PlacementOptions Placement { get; set; } = new();

    /// <summary>Where uploaded files are kept, and how large they may be.</summary>
    public FileStoreOptions Files { get; set; } = new();

    /// <summary>Backups by schedule.</summary>
    public BackupOptions Backup { get; set; } = new();

    /// <summary>How controllers fail over to another node.</summary>
    public FailoverOptions Failover { get; set; } = new();

    /// <summary>Where jobs run.</summary>
    public JobOptions Jobs { get; set; } = new();

    /// <summary>Jobs at set times, by a name of your choice.</summary>
    public Dictionary<string, ScheduleOptions> Schedules { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Programs that this node runs at its start and stop, and at the controller's.</summary>
    public HookOptions Hooks { get; set; } = new();

    /// <summary>This node's periodic health checks, by a name of your choice.</summary>
    public Dictionary<string, CheckerOptions> Checkers { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Mails and webhooks.</summary>
    public NotifyOptions Notify { get; set; } = new();

    /// <summary>Receivers of the events of rooms and conferences, by a name of your choice.</summary>
    public Dictionary<string, RoomWebhookOptions> Webhooks { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Files of other products.</summary>
    public ImportOptions Import { get; set; } = new();

    /// <summary>What people call the nodes, by their names; each node announces the first 200 characters of its own.</summary>
    public Dictionary<string, string> Descriptions { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The limits of this node.</summary>
    public LimitOptions Limits { get; set; } = new();

    /// <summary>How long rooms keep their history.</summary>
    public RetentionOptions Retention { get; set; } = new();

    /// <summary>The search of messages.</summary>
    public SearchOptions Search { get; set; } = new();

    /// <summary>
    /// What a running node does when it is downed: <c>Rejoin</c> as a new incarnation in the same process, or <c>Exit</c> with
    /// code 75.
    /// </summary>
    public OnDown OnDown { get; set; } = OnDown.Rejoin;

    internal ImmutableArray<string> HostList => CommaList.Split(Hosts);

    internal ImmutableArray<string> OriginList => CommaList.Split(Origins);

    internal ImmutableArray<string> Secrets => CommaList.Split(Secret);

    /// <summary>The part that the runtime reads. It shares its sections with these options.</summary>
    internal RuntimeOptions ForRuntime() =>
        new()
        {
            Node = Node,
            Store = Store,
            Downing = Downing,
            Failover = Failover,
            Jobs = Jobs,
            Hosts = Hosts,
            Affinity = Affinity,
            Descriptions = Descriptions,
        };
}

/// <summary>Which node's media server a conference uses. The same on every node.</summary>
public sealed class PlacementOptions
{
    /// <summary>
    /// <c>weighted-participants</c>: the node with the least load once the conference is there; <c>least-conferences</c>: the one
    /// with the fewest for its capacity. An <see cref="IPlacementPolicy"/> among the program's services comes before either.
    /// </summary>
    public string Policy { get; set; } = WeightedParticipants.Instance.Name;

    /// <summary>
    /// What links between zones carry, in Mbit/s: <c>berlin/paris=100, berlin/rome=50</c>. A link that is not named has no limit.
    /// </summary>
    public string Links { get; set; } = "";
}

/// <summary>The limits of this node.</summary>
public sealed class LimitOptions
{
    /// <summary>Idle time after which a room leaves memory, 1 s to 1 day.</summary>
    public TimeSpan PassivateAfter { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>How long a call to a room is retried before it fails, 10 ms to 5 min.</summary>
    public TimeSpan AskTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How long the application's filters together may take for one message before it is rejected, 10 ms to 1 min.</summary>
    public TimeSpan FilterTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long the application's user directory may take for one request, 10 ms to 1 min.</summary>
    public TimeSpan DirectoryTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long the application's room policy may take for one request, or for 16 rooms of a list, 10 ms to 1 min.</summary>
    public TimeSpan PolicyTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>Client connections of this node, 1 to 1,000,000; one more is refused with 503.</summary>
    public int Connections { get; set; } = 20_000;

    /// <summary>
    /// Messages and other changes that one user may send through this node: so many at once, and as many again in each minute.
    /// 1 to 1,000,000; 0, the default, for no limit. Clients wait and send the rest then.
    /// </summary>
    public int UserMessages { get; set; }

    /// <summary>The same limit for all messages that are sent to one room through this node.</summary>
    public int RoomMessages { get; set; }
}

/// <summary>How long rooms keep their history. Messages of the last 24 hours stay in any case.</summary>
public sealed class RetentionOptions
{
    /// <summary>
    /// No read returns older events, and they are deleted with their files. 2 days to 100 years; zero keeps them at any age.
    /// </summary>
    public TimeSpan JournalAge { get; set; } = TimeSpan.FromDays(365);

    /// <summary>Most events of one room, 10,000 or more; zero to keep any number.</summary>
    public long JournalRows { get; set; } = 1_000_000;
}

/// <summary>What a running node does when it is downed.</summary>
public enum OnDown
{
    /// <summary>The node rejoins as a new incarnation in the same process (<see cref="ClusterHost"/>).</summary>
    Rejoin,

    /// <summary>Ends the process with code 75; a supervisor starts it again.</summary>
    Exit,
}

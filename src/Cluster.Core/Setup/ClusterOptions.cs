using System.Collections.Immutable;
using ActorCluster.Backups;
using ActorCluster.ChatRooms;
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
    /// <summary>The name, addresses and roles of this node.</summary>
    public NodeOptions Node { get; set; } = new();

    /// <summary>
    /// Node names, separated by commas, in the order in which clients try them. Nodes that are not listed follow, the
    /// oldest first. The <c>Downing</c> settings are validated against this list, so list all nodes if you set a
    /// quorum, referee or role.
    /// </summary>
    /// <value>The oldest node first</value>
    /// <remarks>
    /// Nodes do not need this list to find each other, which they do through the database. For conference placement, it
    /// only sets the order in which explanations and a custom policy get the nodes.
    /// </remarks>
    public string Hosts { get; set; } = "";

    /// <summary>
    /// How each client's list of nodes is ordered. With <c>list</c>, all clients fail over in the order of
    /// <c>Hosts</c>. With <c>user</c>, <c>ip</c> or <c>none</c>, the order differs for each user, IP address or client,
    /// which spreads the clients of a failed node. It can be changed at run time.
    /// </summary>
    public Affinity Affinity { get; set; } = Affinity.List;

    /// <summary>
    /// Origins of web pages that may open client connections (<c>https://chat.example.com</c>), separated by commas,
    /// besides the node's own and the members' client URLs.
    /// </summary>
    public string Origins { get; set; } = "";

    /// <summary>
    /// The URL that users open behind a reverse proxy, such as <c>https://example.com/chat</c>. With
    /// <c>AddClusterGateway</c>, every request then has this scheme, host and path base.
    /// </summary>
    public string PublicUrl { get; set; } = "";

    /// <summary>The cluster's database.</summary>
    public StoreOptions Store { get; set; } = new();

    /// <summary>
    /// The folder for this node's local files, on a local file system. It is created if it is missing. A relative path
    /// starts from the process's working directory.
    /// </summary>
    public string Data { get; set; } = "data";

    /// <summary>
    /// A long random text of at least 8 characters, the same on every node, such as the output of <c>openssl rand -hex
    /// 32</c>. During a rotation, give two values separated by a comma: the first is used, and both are accepted.
    /// </summary>
    /// <value>None; the sample server generates the file <c>secret</c> in the folder <c>Data</c></value>
    /// <remarks>
    /// It authenticates and encrypts the links between nodes, encrypts the keys of <c>PersistKeysToCluster</c>, and
    /// signs tokens, such as those of sessions, file URLs and the command-line tool. In an existing cluster it is
    /// optional, but the secret that is generated in its place is stored in the database.
    /// </remarks>
    public string Secret { get; set; } = "";

    /// <summary>
    /// Which side survives a network partition. Until it is downed, the other side may show stale history and presence.
    /// </summary>
    public DowningOptions Downing { get; set; } = new();

    /// <summary>Audio and video of conferences on this node.</summary>
    public MediaOptions Media { get; set; } = new();

    /// <summary>Which node's media server a conference uses.</summary>
    public PlacementOptions Placement { get; set; } = new();

    /// <summary>Where uploaded files are kept, and how large they may be.</summary>
    public FileStoreOptions Files { get; set; } = new();

    /// <summary>The settings for scheduled backups.</summary>
    public BackupOptions Backup { get; set; } = new();

    /// <summary>How controllers (cluster singletons) fail over to another node.</summary>
    public FailoverOptions Failover { get; set; } = new();

    /// <summary>Where jobs run.</summary>
    public JobOptions Jobs { get; set; } = new();

    /// <summary>
    /// The attempts, back-off and timeout of single kinds of job. They override what <c>WithJob</c> gives.
    /// </summary>
    public Dictionary<string, JobKindOptions> JobKinds { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Scheduled jobs, each under a name of your choice.</summary>
    public Dictionary<string, ScheduleOptions> Schedules { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Programs that this node runs when it starts or stops, and when the node controller (the cluster singleton that
    /// runs the job schedules) starts or stops on it.
    /// </summary>
    public HookOptions Hooks { get; set; } = new();

    /// <summary>This node's periodic health checks, by a name of your choice.</summary>
    public Dictionary<string, CheckerOptions> Checkers { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Notifications of cluster events to operators, by mail or webhook.</summary>
    public NotifyOptions Notify { get; set; } = new();

    /// <summary>Receivers of the events of rooms and conferences, by a name of your choice.</summary>
    public Dictionary<string, RoomWebhookOptions> Webhooks { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Configuration files of other products from which settings are imported.</summary>
    public ImportOptions Import { get; set; } = new();

    /// <summary>
    /// The display name of a node, for clients and the control centre. A node uses only the entry for its own name,
    /// truncated to about 200 UTF-16 code units.
    /// </summary>
    public Dictionary<string, string> Descriptions { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>A description of the whole cluster, which the control centre shows.</summary>
    public string Description { get; set; } = "";

    /// <summary>The limits of this node.</summary>
    public LimitOptions Limits { get; set; } = new();

    /// <summary>How long rooms keep their history.</summary>
    public RetentionOptions Retention { get; set; } = new();

    /// <summary>The settings for message search.</summary>
    public SearchOptions Search { get; set; } = new();

    /// <summary>Receipts, notices and the deletion of rooms.</summary>
    public InboxOptions Inbox { get; set; } = new();

    /// <summary>
    /// What a running node does when it is downed. With <c>Rejoin</c>, it restarts within the same process and joins
    /// again, for which your own server needs <c>ClusterHost.RunAsync</c>. With <c>Exit</c>, the process exits with
    /// code 75.
    /// </summary>
    public OnDown OnDown { get; set; } = OnDown.Rejoin;

    internal ImmutableArray<string> HostList => CommaList.Split(Hosts);

    internal ImmutableArray<string> OriginList => CommaList.Split(Origins);

    /// <summary>Null if <see cref="PublicUrl"/> is empty or invalid.</summary>
    internal Uri? PublicUri =>
        NodeOptions.IsWebUrl(PublicUrl)
        && new Uri(PublicUrl) is { UserInfo: "", Query: "", Fragment: "" } url
        && !url.AbsolutePath.Contains("//", StringComparison.Ordinal)
        && Uri.UnescapeDataString(url.AbsolutePath).All(char.IsAscii) // Redirects to "~/" do not encode the path base.
            ? url
            : null;

    internal ImmutableArray<string> Secrets => CommaList.Split(Secret);

    /// <summary>
    /// Returns the subset of options that the runtime package reads. It shares its section objects with this instance.
    /// </summary>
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
    /// How a conference's node is chosen. <c>weighted-participants</c> picks the node that would have the lowest load
    /// with the new conference. <c>least-conferences</c> picks the one with the fewest conferences for its capacity.
    /// Use the same value on every node.
    /// </summary>
    /// <remarks>
    /// Ties are broken at random, or by the order of the hosts in an imported <c>cam.ini</c>. An <see
    /// cref="IPlacementPolicy"/> in the application's services takes precedence over both policies.
    /// </remarks>
    public string Policy { get; set; } = WeightedParticipants.Instance.Name;

    /// <summary>
    /// The capacities of the links between zones, in Mbit/s: <c>berlin/paris=100, berlin/rome=50</c>. A link that is
    /// not listed has no limit.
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

    /// <summary>
    /// How long the application's filters together may take for one message before it is rejected, 10 ms to 1 min.
    /// </summary>
    public TimeSpan FilterTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long the application's user directory may take for one request, 10 ms to 1 min.</summary>
    public TimeSpan DirectoryTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long the application's room policy may take for one request, 10 ms to 1 min. When a list of rooms is
    /// checked, the limit applies to each batch of 16 rooms.
    /// </summary>
    public TimeSpan PolicyTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The maximum number of client connections of this node, 1 to 1,000,000. Further ones are rejected with 503.
    /// </summary>
    public int Connections { get; set; } = 20_000;

    /// <summary>
    /// The maximum number of one user's connections to this node: 1 to 1,000,000, or 0 for no limit. Further ones are
    /// rejected with <c>Full</c>.
    /// </summary>
    public int UserConnections { get; set; } = 100;

    /// <summary>
    /// The maximum number of streamed messages that one user's clients keep open through this node: 1 to 1,000,000, or
    /// 0 for no limit. Further ones are rejected with <c>TooManyOpen</c>.
    /// </summary>
    public int UserOpenMessages { get; set; } = 20;

    /// <summary>
    /// How many megabytes this node buffers for all its clients, 16 to 1,000,000. Beyond that, it drops the connections
    /// that hold most, whose clients resume, and logs the event id 3014. Open streamed messages may take as much again.
    /// </summary>
    /// <remarks>
    /// A user who holds more than half of it is dropped, and gets <c>Full</c> for 10 s. By default, there is room for
    /// about 5,000 short streamed messages, or 500 of the greatest length. Beyond that, users who have more than a few
    /// get <c>TooManyOpen</c>.
    /// </remarks>
    public int BufferedMegabytes { get; set; } = 128;

    /// <summary>
    /// The rate limit for the messages and other changes that one user's clients send through this node. It is both the
    /// burst size and the number a minute: 1 to 1,000,000, or 0 for no limit.
    /// </summary>
    /// <remarks>
    /// A command beyond the limit is rejected with <c>Busy</c> and a time to wait, after which the client libraries
    /// retry it. The limit does not apply to server code. It does not count leaving a room, nor these actions in a
    /// conference: muting or removing a participant, moving a speaker to the audience, and locking or ending the
    /// conference.
    /// </remarks>
    public int UserMessages { get; set; }

    /// <summary>
    /// The rate limit for the messages that clients send to one room through this node, with the same meaning and range
    /// as <c>Limits:UserMessages</c>.
    /// </summary>
    public int RoomMessages { get; set; }
}

/// <summary>
/// How long rooms keep their history. A limit applies only while all nodes have it, and messages of the last 24 hours
/// stay in any case.
/// </summary>
public sealed class RetentionOptions
{
    /// <summary>
    /// How long a room's events are retained: 2 to 36,500 days, or 0 for no limit. Older events are never returned, and
    /// are deleted with their files.
    /// </summary>
    public TimeSpan JournalAge { get; set; }

    /// <summary>
    /// How many events of each room are retained: at least 10,000, or 0 for no limit. The events of the last day are
    /// always kept.
    /// </summary>
    public long JournalRows { get; set; }
}

/// <summary>What a running node does when it is downed.</summary>
public enum OnDown
{
    /// <summary>The node rejoins as a new incarnation in the same process (<see cref="ClusterHost"/>).</summary>
    Rejoin,

    /// <summary>Ends the process with code 75; a supervisor starts it again.</summary>
    Exit,
}

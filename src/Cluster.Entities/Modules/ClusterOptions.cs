using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Modules;

namespace ActorCluster.Hosting;

/// <summary>Settings of a node, bound from the section <c>Cluster</c>.</summary>
public sealed class ClusterOptions : ISettingsRoot
{
    private readonly ConcurrentDictionary<Type, object> _sections = new();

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

    /// <summary>How controllers (cluster singletons) fail over to another node.</summary>
    public FailoverOptions Failover { get; set; } = new();

    /// <summary>Where jobs run.</summary>
    public JobOptions Jobs { get; set; } = new();

    /// <summary>
    /// The display name of a node, for clients and the control centre. A node uses only the entry for its own name,
    /// truncated to about 200 UTF-16 code units.
    /// </summary>
    public Dictionary<string, string> Descriptions { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>A description of the whole cluster, which the control centre shows.</summary>
    public string Description { get; set; } = "";

    /// <summary>The limits of this node.</summary>
    public LimitOptions Limits { get; set; } = new();

    /// <summary>
    /// What a running node does when it is downed. With <c>Rejoin</c>, it restarts within the same process and joins
    /// again, for which your own server needs <c>ClusterHost.RunAsync</c>. With <c>Exit</c>, the process exits with
    /// code 75.
    /// </summary>
    public OnDown OnDown { get; set; } = OnDown.Rejoin;

    /// <summary>The node's modules, which add their sections to these options.</summary>
    internal ModuleList Modules { get; set; } = ModuleList.Installed;

    IEnumerable<Setting> ISettingsRoot.Sections =>
        from section in Modules.All.SelectMany(module => module.Sections)
        select new Setting(
            section.Name,
            section.Type,
            () => Section(section.Type),
            value => _sections[section.Type] = value
        );

    string ISettingsRoot.Hint =>
        Modules.HasCore
            ? ""
            : " The settings of chat, media, files, backups and notifications need the package ActorCluster.Core.";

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

    /// <summary>Returns the section that a module has declared with this type.</summary>
    internal T Section<T>() => (T)Section(typeof(T));

    internal void SetSection<T>(T section)
        where T : class => _sections[typeof(T)] = section;

    private object Section(Type type) =>
        _sections.GetOrAdd(type, type =>
            type.IsAssignableTo(typeof(IDictionary))
                ? Activator.CreateInstance(type, StringComparer.OrdinalIgnoreCase)!
                : Activator.CreateInstance(type)!
        );
}

/// <summary>What a running node does when it is downed.</summary>
public enum OnDown
{
    /// <summary>The node rejoins as a new incarnation in the same process (<c>ClusterHost</c>).</summary>
    Rejoin,

    /// <summary>Ends the process with code 75; a supervisor starts it again.</summary>
    Exit,
}

namespace ActorCluster.Persistence;

/// <summary>
/// The ids of ActorCluster's persistence plugins, in which the writes and recoveries of many actors share commits and
/// queries. They are the defaults after <c>WithClusterNode</c>. In an existing cluster, an actor chooses them by these
/// ids.
/// </summary>
/// <remarks>
/// The plugins use the tables <c>ac_journal</c> and <c>ac_snapshot</c>. An actor that starts before they are prepared
/// waits for them, and its recovery fails after 10 s. Up to 1,024 actors recover at once, rooms included;
/// <c>akka.persistence.max-concurrent-recoveries</c> limits only other journals. Configure event adapters under the
/// journal's plugin id.
/// </remarks>
public static class ClusterPersistence
{
    /// <summary>
    /// For a persistent actor's <c>JournalPluginId</c>. It is also the path of the plugin's settings.
    /// </summary>
    public const string JournalPluginId = JournalSetup.Journal;

    /// <summary>
    /// For a persistent actor's <c>SnapshotPluginId</c>. It is also the path of the plugin's settings.
    /// </summary>
    public const string SnapshotPluginId = JournalSetup.Snapshots;
}

namespace ActorCluster.Persistence;

/// <summary>
/// The ids of ActorCluster's persistence plugins, in which the writes and recoveries of many actors share commits and
/// queries. They are the defaults after <c>WithClusterNode</c>. In an existing cluster, an actor chooses them by these
/// ids.
/// </summary>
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

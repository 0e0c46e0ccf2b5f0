namespace ActorCluster.Common;

/// <summary>
/// Marks an options class that represents the whole section <c>Cluster</c>. <see cref="ClusterOptionsBinder"/> skips
/// the subsection <see cref="Controllers"/>, because each controller binds its own section
/// <c>Cluster:Controllers:NAME</c> when it is registered.
/// </summary>
internal interface ISettingsRoot
{
    const string Controllers = "Controllers";
}

namespace ActorCluster.Common;

/// <summary>
/// Marks an options class that represents the whole section <c>Cluster</c>. The binder skips its subsection
/// <see cref="Controllers"/>, because each controller binds its own part of that.
/// </summary>
internal interface ISettingsRoot
{
    const string Controllers = "Controllers";
}

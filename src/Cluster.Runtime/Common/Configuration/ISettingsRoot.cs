namespace ActorCluster.Common;

/// <summary>
/// Marks an options class that represents the whole section <c>Cluster</c>. <see cref="ClusterOptionsBinder"/> skips
/// the subsection <see cref="Controllers"/>, because each controller binds its own section
/// <c>Cluster:Controllers:NAME</c> when it is registered.
/// </summary>
internal interface ISettingsRoot
{
    const string Controllers = "Controllers";

    /// <summary>The sections of features, which are not among the class's properties.</summary>
    IEnumerable<Setting> Sections => [];

    /// <summary>What to do about an unknown key, besides correcting or removing it.</summary>
    string Hint => "";
}

namespace ActorCluster.Common;

/// <summary>Options that stand for a whole section <c>Cluster</c>, whose subsection <see cref="Controllers"/> each controller binds itself.</summary>
internal interface ISettingsRoot
{
    const string Controllers = "Controllers";
}

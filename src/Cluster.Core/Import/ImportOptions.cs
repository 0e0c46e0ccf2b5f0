namespace ActorCluster.Import;

/// <summary>
/// Files of CAMServer and Lobster that are read at each start. What the section <c>Cluster</c> says itself comes before them.
/// </summary>
public sealed class ImportOptions
{
    /// <summary>Path of CAMServer's <c>cam.ini</c>.</summary>
    public string CamIni { get; set; } = "";

    /// <summary>Path of Lobster's <c>loadbalance.xml</c>.</summary>
    public string LoadBalanceXml { get; set; } = "";

    /// <summary>Path of Lobster's <c>factory.xml</c>, whose id says which of the nodes this one is.</summary>
    public string FactoryXml { get; set; } = "";
}

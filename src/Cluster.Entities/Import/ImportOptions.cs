namespace ActorCluster.Import;

/// <summary>
/// Names configuration files of the products CAMServer and Lobster, which are read at each start. Settings in the
/// section <c>Cluster</c> take precedence over them.
/// </summary>
public sealed class ImportOptions
{
    /// <summary>The path of CAMServer's <c>cam.ini</c>.</summary>
    public string CamIni { get; set; } = "";

    /// <summary>
    /// The encoding of <c>cam.ini</c>, such as <c>windows-1252</c> or <c>shift_jis</c>; empty for UTF-8. A byte order
    /// mark takes precedence.
    /// </summary>
    public string Encoding { get; set; } = "";

    /// <summary>The path of Lobster's <c>loadbalance.xml</c>.</summary>
    public string LoadBalanceXml { get; set; } = "";

    /// <summary>
    /// The path of Lobster's <c>factory.xml</c>, whose id identifies this node among the listed nodes.
    /// </summary>
    public string FactoryXml { get; set; } = "";
}

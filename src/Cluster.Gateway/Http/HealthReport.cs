namespace ActorCluster.Gateway;

/// <summary>Answer of a health check.</summary>
/// <param name="Status">As of the HTTP answer.</param>
/// <param name="Reason">One line.</param>
internal sealed record HealthReport(int Status, string Reason);

namespace ActorCluster.Gateway;

/// <summary>The JSON body of a health check's response.</summary>
/// <param name="Status">The HTTP status code of the response.</param>
/// <param name="Reason">A one-line explanation of the status.</param>
internal sealed record HealthReport(int Status, string Reason);

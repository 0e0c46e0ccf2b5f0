namespace ActorCluster.Diagnosis;

/// <summary>Whether clients may be sent to a node.</summary>
/// <param name="IsReady">True if the node can serve clients.</param>
/// <param name="Reason">One line for a health check: <c>ready</c>, or what the node waits for.</param>
internal sealed record NodeReadiness(bool IsReady, string Reason);

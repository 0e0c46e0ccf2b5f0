namespace ActorCluster.Hosting;

/// <summary>Is thrown by a reply's <c>ThrowIfRejected</c>. The call was answered, and the answer was no.</summary>
/// <param name="reason">The name of a room's refusal, or the reason that rules or an operation have given.</param>
/// <param name="detail">A sentence that explains the reason; null for none.</param>
public sealed class RejectedException(string reason, string? detail = null)
    : Exception($"The request was rejected: {reason}{(detail is null ? "" : $" ({detail})")}")
{
    /// <summary>The name of a room's refusal, or the reason that rules or an operation have given.</summary>
    public string Reason { get; } = reason;
}

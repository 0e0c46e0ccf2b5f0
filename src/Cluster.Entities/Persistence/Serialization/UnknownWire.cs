namespace ActorCluster.Persistence;

/// <summary>
/// A placeholder for a value that a newer release wrote, or for a damaged row. The receiver decides how to handle it.
/// </summary>
internal sealed record UnknownWire(string Manifest) : IWire
{
    /// <summary>Why a row with a known manifest cannot be read; null for an unknown manifest.</summary>
    public string? Error { get; init; }
}

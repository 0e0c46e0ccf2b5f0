namespace ActorCluster.Persistence;

/// <summary>Stands for a value that a newer release wrote, or for a damaged row. The receiver decides what follows from that.</summary>
internal sealed record UnknownWire(string Manifest) : IWire
{
    /// <summary>Why a row with a known manifest cannot be read; null for an unknown manifest.</summary>
    public string? Fault { get; init; }
}

namespace ActorCluster.Client;

/// <summary>Keeps each user's unsent messages for one server, as one value.</summary>
public interface IOutboxStore
{
    /// <summary>Returns the value that was written last; an empty one if there is none.</summary>
    Task<byte[]> ReadAsync(string user, CancellationToken cancel);

    /// <summary>Replaces the value, durably and atomically. Calls for one user do not overlap.</summary>
    Task WriteAsync(string user, byte[] content);
}

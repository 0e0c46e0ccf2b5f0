namespace ActorCluster.SignalR;

/// <summary>The limits of the backplane on one node. They are checked when the application starts.</summary>
public sealed class ClusterBackplaneOptions
{
    private const int Mebibyte = 1 << 20;

    /// <summary>
    /// The maximum size of a message in bytes, in any one hub protocol: 1 KiB to 128 MiB, by default 4 MiB. A larger
    /// message is not sent, and the call throws. A message to a single connection of the same node has no limit.
    /// Messages below the limit are split to fit Akka.Remote's frames.
    /// </summary>
    public int MaxMessageBytes { get; set; } = 4 * Mebibyte;

    /// <summary>
    /// The maximum number of bytes queued for one client: at least <see cref="MaxMessageBytes"/>, by default 8 MiB. A
    /// client that falls further behind is closed, and may reconnect.
    /// </summary>
    public int MaxClientBacklogBytes { get; set; } = 8 * Mebibyte;

    /// <summary>
    /// The maximum number of bytes queued for one other node: at least <see cref="MaxMessageBytes"/>, by default 64
    /// MiB. Above the limit, sends throw if the other node is responsive. If the other node is unresponsive, the queued
    /// messages are dropped instead. When that node is reachable again, it closes its clients' connections, because
    /// they may have missed messages.
    /// </summary>
    public int MaxNodeBacklogBytes { get; set; } = 64 * Mebibyte;

    /// <summary>
    /// How long a call waits for this node to join the cluster, or for a node that does not answer: 1 second to 1 hour,
    /// by default 30 seconds.
    /// </summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a busy node may hold messages back, to write several to a client at once: 0 to 1 second, by default 40
    /// milliseconds. There is no delay up to 500 messages per second per CPU core. The delay then rises linearly, and
    /// reaches this value at 2,000 messages per second per core.
    /// </summary>
    public TimeSpan MaxBatchDelay { get; set; } = TimeSpan.FromMilliseconds(40);

    internal IEnumerable<string> Validate()
    {
        if (MaxMessageBytes is < 1024 or > 128 * Mebibyte)
            yield return $"{nameof(MaxMessageBytes)} is {MaxMessageBytes}; give 1024 to {128 * Mebibyte} bytes.";
        if (MaxClientBacklogBytes < MaxMessageBytes)
            yield return BelowMessageSizeError(nameof(MaxClientBacklogBytes), MaxClientBacklogBytes);
        if (MaxNodeBacklogBytes < MaxMessageBytes)
            yield return BelowMessageSizeError(nameof(MaxNodeBacklogBytes), MaxNodeBacklogBytes);
        if (Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromHours(1))
            yield return $"{nameof(Timeout)} is {Timeout}; give 00:00:01 to 01:00:00.";
        if (MaxBatchDelay < TimeSpan.Zero || MaxBatchDelay > TimeSpan.FromSeconds(1))
            yield return $"{nameof(MaxBatchDelay)} is {MaxBatchDelay}; give 00:00:00 to 00:00:01.";
    }

    private string BelowMessageSizeError(string name, int value) =>
        $"{name} is {value}; give at least {nameof(MaxMessageBytes)}, which is {MaxMessageBytes} bytes.";
}

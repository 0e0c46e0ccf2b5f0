using Akka.Event;

namespace ActorCluster.SignalR;

/// <summary>
/// The only message between backplanes. It carries a part of the sender's byte stream and the state of the
/// <see cref="Link"/>.
/// </summary>
/// <param name="From">The sender's Akka.Cluster uid.</param>
/// <param name="To">The receiver's Akka.Cluster uid. A later incarnation at the same address ignores the frame.</param>
internal sealed record Frame(long From, long To) : IDeadLetterSuppression
{
    /// <summary>
    /// The maximum size of <see cref="Data"/>. With its envelope, it fits into the smallest <c>maximum-frame-size</c>
    /// that Akka.Remote allows, 32,000 bytes.
    /// </summary>
    public const int DataBytesMax = 28_000;

    /// <summary>
    /// The value of <see cref="End"/> while the sender has suspended the link and discards its messages to the
    /// receiver. The sender does so when the receiver is unresponsive and the backlog exceeds its limit.
    /// </summary>
    public const long Suspended = long.MaxValue;

    /// <summary>The sender's clock in ticks. It increases with each frame.</summary>
    public long Ping { get; init; }

    /// <summary>The highest <see cref="Ping"/> that the sender has received.</summary>
    public long Echo { get; init; }

    /// <summary>
    /// The position at which the stream begins. It increases when the sender has dropped messages and restarts the
    /// stream.
    /// </summary>
    public long Start { get; init; }

    /// <summary>The position of <see cref="Data"/> in the stream.</summary>
    public long Offset { get; init; }

    /// <summary>
    /// The position up to which the sender has written its stream, including bytes that are not sent yet.
    /// </summary>
    public long End { get; init; }

    /// <summary>
    /// The position up to which the sender has applied the receiver's stream. This is the acknowledgement.
    /// </summary>
    public long Received { get; init; }

    /// <summary>
    /// Whether the sender has found a gap in the receiver's stream, before the frame that <see cref="Echo"/> refers to.
    /// The receiver then resends all unacknowledged bytes.
    /// </summary>
    public bool HasGap { get; init; }

    /// <summary>Whether the sender is waiting for an acknowledgement, which must then be sent immediately.</summary>
    public bool WantsReply { get; init; }

    public ReadOnlyMemory<byte> Data { get; init; }
}

using Akka.Event;

namespace ActorCluster.SignalR;

/// <summary>The only message between backplanes: a piece of the sender's byte stream, and the state of the link.</summary>
/// <param name="From">The sender's Akka.Cluster uid.</param>
/// <param name="To">The receiver's. A later incarnation at the same address ignores the frame.</param>
internal sealed record Frame(long From, long To) : IDeadLetterSuppression
{
    /// <summary>Fits, with its envelope, into the smallest <c>maximum-frame-size</c> that Akka.Remote allows: 32,000 bytes.</summary>
    public const int DataBytesMax = 28_000;

    /// <summary>The value of <see cref="End"/> while the sender drops its messages.</summary>
    public const long Suspended = long.MaxValue;

    /// <summary>The sender's clock in ticks, higher in each frame.</summary>
    public long Ping { get; init; }

    /// <summary>The highest <see cref="Ping"/> that the sender has received.</summary>
    public long Echo { get; init; }

    /// <summary>Where the stream begins. It rises when the sender has dropped messages and starts over.</summary>
    public long Start { get; init; }

    /// <summary>The position of <see cref="Data"/> in the stream.</summary>
    public long Offset { get; init; }

    /// <summary>How far the sender has written its stream, sent or not.</summary>
    public long End { get; init; }

    /// <summary>How far the sender has applied the receiver's stream.</summary>
    public long Received { get; init; }

    /// <summary>The frame of <see cref="Echo"/> came after one that was lost.</summary>
    public bool HasGap { get; init; }

    /// <summary>Somebody waits for the acknowledgement.</summary>
    public bool WantsReply { get; init; }

    public ReadOnlyMemory<byte> Data { get; init; }
}

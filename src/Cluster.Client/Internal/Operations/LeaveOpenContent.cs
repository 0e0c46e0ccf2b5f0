using System.Net;

namespace ActorCluster.Client;

/// <summary>
/// HTTP content that sends a stream from its current position and leaves it open, so that a retry can send it again.
/// </summary>
internal sealed class LeaveOpenContent(Stream stream, long length) : HttpContent
{
    protected override Task SerializeToStreamAsync(Stream target, TransportContext? context) =>
        stream.CopyToAsync(target);

    protected override Task SerializeToStreamAsync(
        Stream target,
        TransportContext? context,
        CancellationToken cancel
    ) => stream.CopyToAsync(target, cancel);

    protected override bool TryComputeLength(out long knownLength)
    {
        knownLength = length;
        return true;
    }
}

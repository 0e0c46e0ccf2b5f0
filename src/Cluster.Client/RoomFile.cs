using System.Net;
using System.Text.Json.Serialization;

namespace ActorCluster.Client;

/// <summary>A file that is attached to a message, or can be attached to the next one.</summary>
/// <param name="Id">The id to pass to <see cref="ClusterClient.OpenFileAsync"/>.</param>
/// <param name="Name">The name that the sender gave, without a path. Do not write to a file of that name without asking.</param>
/// <param name="Type">
/// <c>image/png</c>, <c>image/jpeg</c>, <c>image/gif</c> or <c>image/webp</c> where the server found one of these; else
/// <c>application/octet-stream</c>.
/// </param>
/// <param name="Bytes">The size in bytes.</param>
public sealed record RoomFile(string Id, string Name, string Type, long Bytes);

/// <summary>Why the server did not take or give a file.</summary>
internal sealed record FileRefusal(string Code, string Message, bool Retry);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(RoomFile))]
[JsonSerializable(typeof(FileRefusal))]
internal sealed partial class FileJson : JsonSerializerContext;

/// <summary>Sends the rest of a stream and leaves it open, so that it can be sent again.</summary>
internal sealed class RestOfStream(Stream stream, long length) : HttpContent
{
    protected override Task SerializeToStreamAsync(Stream target, TransportContext? context) =>
        stream.CopyToAsync(target);

    protected override Task SerializeToStreamAsync(
        Stream target,
        TransportContext? context,
        CancellationToken cancel
    ) => stream.CopyToAsync(target, cancel);

    protected override bool TryComputeLength(out long known)
    {
        known = length;
        return true;
    }
}

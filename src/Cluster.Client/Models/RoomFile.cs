namespace ActorCluster.Client;

/// <summary>A file that is attached to a message, or can be attached to the next one.</summary>
/// <param name="Id">The id to pass to <see cref="ClusterClient.OpenFileAsync"/>.</param>
/// <param name="Name">
/// The name that the sender gave, without a path. It is untrusted input, so ask the user before you save a file under
/// this name.
/// </param>
/// <param name="Type">
/// <c>image/png</c>, <c>image/jpeg</c>, <c>image/gif</c> or <c>image/webp</c> if the server detected one of these
/// formats; otherwise <c>application/octet-stream</c>.
/// </param>
/// <param name="Bytes">The size in bytes.</param>
public sealed record RoomFile(string Id, string Name, string Type, long Bytes);

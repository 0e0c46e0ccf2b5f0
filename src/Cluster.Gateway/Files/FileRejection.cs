using System.Text.Json.Serialization;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>The error of an upload or download, which is serialized as the body of the HTTP response.</summary>
/// <param name="Status">The HTTP status code of the response.</param>
/// <param name="Code">The error code, as in <c>err</c> frames.</param>
/// <param name="Message">The human-readable description.</param>
/// <param name="Retry">True if the client may retry the transfer with a new URL.</param>
internal sealed record FileRejection([property: JsonIgnore] int Status, string Code, string Message, bool Retry = false)
{
    public static FileRejection From(CallFailedException cause) =>
        new(503, cause.Kind.ToString(), cause.ForClients, cause.IsRetryable);
}

/// <summary>The JSON serialization context for the responses of file routes.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(RoomFile))]
[JsonSerializable(typeof(FileRejection), TypeInfoPropertyName = "Rejection")]
internal sealed partial class FileJson : JsonSerializerContext;

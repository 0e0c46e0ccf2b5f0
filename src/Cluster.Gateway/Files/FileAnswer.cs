using System.Text.Json.Serialization;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Why a file is not taken or given, as the body of the HTTP answer.</summary>
/// <param name="Status">Of that answer.</param>
/// <param name="Code">In one word, as in <c>err</c> frames.</param>
/// <param name="Message">For people.</param>
/// <param name="Retry">The same may be tried again, behind a new address.</param>
internal sealed record FileRefusal([property: JsonIgnore] int Status, string Code, string Message, bool Retry = false)
{
    public static FileRefusal Of(HostException cause) =>
        new(503, cause.Kind.ToString(), cause.ForClients, cause.IsRetryable);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(RoomFile))]
[JsonSerializable(typeof(FileRefusal))]
internal sealed partial class FileJson : JsonSerializerContext;

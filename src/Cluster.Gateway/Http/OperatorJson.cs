using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Controller;
using ActorCluster.Hosting;

namespace ActorCluster.Gateway;

/// <summary>Body of a switch.</summary>
/// <param name="To">The node that is to run the controller.</param>
/// <param name="Term">The term that is to end.</param>
internal sealed record SwitchOrder(string? To, long? Term);

/// <summary>Body of an order to empty a node.</summary>
/// <param name="Within">Seconds over which the moves are spread.</param>
internal sealed record DrainOrder(double Within = 0);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow
)]
[JsonSerializable(typeof(SwitchOrder))]
[JsonSerializable(typeof(SwitchResult))]
[JsonSerializable(typeof(DrainOrder))]
[JsonSerializable(typeof(DrainAnswer))]
[JsonSerializable(typeof(Dictionary<string, JsonElement>))]
internal sealed partial class OperatorJson : JsonSerializerContext;

using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Controller;
using ActorCluster.Hosting;

namespace ActorCluster.Gateway;

/// <summary>The JSON body of a request to move a controller to another node.</summary>
/// <param name="To">The node that is to run the controller.</param>
/// <param name="Term">The number of the term to end. A term is one run of a controller on one node.</param>
internal sealed record SwitchRequestBody(string? To, long? Term);

/// <summary>The JSON body of a request to drain a node.</summary>
/// <param name="Within">The number of seconds over which the moves are spread.</param>
internal sealed record DrainRequestBody(double Within = 0);

/// <summary>The JSON serialization context for the routes that operators use. It rejects unknown members.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow
)]
[JsonSerializable(typeof(SwitchRequestBody))]
[JsonSerializable(typeof(SwitchResult))]
[JsonSerializable(typeof(DrainRequestBody))]
[JsonSerializable(typeof(DrainAnswer))]
[JsonSerializable(typeof(Dictionary<string, JsonElement>))]
internal sealed partial class OperatorJson : JsonSerializerContext;

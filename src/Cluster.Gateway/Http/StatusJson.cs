using System.Text.Json.Serialization;
using ActorCluster.Hosting;

namespace ActorCluster.Gateway;

/// <summary>The JSON serialization context for the status and health routes.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true)]
[JsonSerializable(typeof(ClusterStatus))]
[JsonSerializable(typeof(HealthReport))]
internal sealed partial class StatusJson : JsonSerializerContext;

using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace ActorCluster.Sample;

/// <summary>Sends metrics and traces to a collector; OpenTelemetry's own variables say where and how.</summary>
internal static class SampleTelemetry
{
    public const string Endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";

    public static void AddOtlp(this IServiceCollection services, string node) => services.AddOpenTelemetry()
        .ConfigureResource(resource => resource.AddService("actorcluster", serviceInstanceId: node).AddEnvironmentVariableDetector())
        .WithMetrics(metrics => metrics.AddMeter("ActorCluster", "System.Runtime").AddOtlpExporter())
        .WithTracing(traces => traces.AddSource("ActorCluster").AddOtlpExporter());
}

using System.Security.Cryptography;
using System.Text;
using ActorCluster.Common;
using ActorCluster.Hosting;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace ActorCluster.Sample;

/// <summary>
/// Exports metrics and traces to a collector, as configured by OpenTelemetry's standard environment variables, and
/// serves metrics to Prometheus. Both are off by default.
/// </summary>
internal sealed class SampleTelemetry
{
    private const string EndpointKey = "OTEL_EXPORTER_OTLP_ENDPOINT";

    // The setting with the bearer token that /metrics requires. Without it, /metrics is off.
    private const string SecretKey = "Metrics:Secret";
    private const int SecretCharactersMin = 16;

    private readonly IConfiguration _settings;
    private readonly string? _secret;

    /// <exception cref="ClusterStartException">The secret cannot be read, or is too short.</exception>
    public SampleTelemetry(IConfiguration settings)
    {
        _settings = settings;
        var fileKey = ((string[])[$"{SecretKey}File", $"{SecretKey}_File"]).FirstOrDefault(key =>
            !string.IsNullOrWhiteSpace(settings[key])
        );
        if (fileKey is not null)
            _secret = SecretFiles.Read(fileKey, settings[fileKey]!.Trim());
        else if (settings[SecretKey]?.Trim() is { Length: > 0 } configured)
            _secret = configured;
        if (
            _secret is not null
            && (_secret.Length < SecretCharactersMin || !_secret.All(character => character is > ' ' and <= '~'))
        )
            throw new ClusterStartException(
                $"{SecretKey} needs at least {SecretCharactersMin} characters of ASCII, without spaces."
            );
    }

    public void AddTo(IServiceCollection services)
    {
        var exports = _settings[EndpointKey] is { Length: > 0 };
        if (!exports && _secret is null)
            return;
        var node = _settings["Cluster:Node:Name"] ?? Environment.MachineName;
        var telemetry = services
            .AddOpenTelemetry()
            .ConfigureResource(resource =>
                resource.AddService("actorcluster", serviceInstanceId: node).AddEnvironmentVariableDetector()
            )
            .WithMetrics(metrics => metrics.AddMeter("ActorCluster", "System.Runtime"));
        if (exports)
            telemetry
                .WithMetrics(metrics => metrics.AddOtlpExporter())
                .WithTracing(traces => traces.AddSource("ActorCluster").AddOtlpExporter());
        if (_secret is not null)
            telemetry.WithMetrics(metrics => metrics.AddPrometheusExporter());
    }

    /// <summary>
    /// Maps <c>/metrics</c>. Call it before the sign-in middleware, which would treat the bearer token as a user's.
    /// </summary>
    public void MapMetrics(WebApplication app) => app.Map("/metrics", metrics =>
        {
            metrics.Use(RequireSecretAsync);
            if (_secret is not null)
                metrics.UseOpenTelemetryPrometheusScrapingEndpoint(_ => true);
        });

    private Task RequireSecretAsync(HttpContext context, RequestDelegate next)
    {
        if (_secret is null)
            return RejectAsync(
                context,
                StatusCodes.Status404NotFound,
                $"Metrics are off. Set {SecretKey} to serve them."
            );
        if (!HasSecret(context.Request))
            return RejectAsync(context, StatusCodes.Status401Unauthorized, $"Send {SecretKey} as a bearer token.");
        return next(context);
    }

    private static Task RejectAsync(HttpContext context, int status, string reason)
    {
        if (status == StatusCodes.Status401Unauthorized)
            context.Response.Headers.WWWAuthenticate = "Bearer";
        return Results.Text($"{reason}\n", statusCode: status).ExecuteAsync(context);
    }

    private bool HasSecret(HttpRequest request) =>
        request.Headers.Authorization.ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries)
            is [var scheme, var token]
        && scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase)
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(token), Encoding.UTF8.GetBytes(_secret!));
}

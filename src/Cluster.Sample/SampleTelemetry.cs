using System.Security.Cryptography;
using System.Text;
using ActorCluster.Common;
using ActorCluster.Hosting;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace ActorCluster.Sample;

/// <summary>Sends metrics and traces to a collector, as OpenTelemetry's own variables say, and serves metrics to Prometheus. Both are off by default.</summary>
internal sealed class SampleTelemetry
{
    private const string Endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";
    private const string Secret = "Metrics:Secret";
    private const int SecretCharactersMin = 16;

    private readonly IConfiguration _settings;
    private readonly string? _secret;

    /// <exception cref="ClusterStartException">The secret cannot be read, or is too short.</exception>
    public SampleTelemetry(IConfiguration settings)
    {
        _settings = settings;
        var file = ((string[])[$"{Secret}File", $"{Secret}_File"]).FirstOrDefault(key =>
            !string.IsNullOrWhiteSpace(settings[key])
        );
        _secret =
            file is not null ? SecretFiles.Read(file, settings[file]!.Trim())
            : settings[Secret]?.Trim() is { Length: > 0 } given ? given
            : null;
        if (
            _secret is not null
            && (_secret.Length < SecretCharactersMin || !_secret.All(character => character is > ' ' and <= '~'))
        )
            throw new ClusterStartException(
                $"{Secret} needs at least {SecretCharactersMin} characters of ASCII, without spaces."
            );
    }

    public void AddTo(IServiceCollection services)
    {
        var exports = _settings[Endpoint] is { Length: > 0 };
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

    /// <summary>Before the sign-in, which would take the bearer token for a user's.</summary>
    public void Serve(WebApplication app) => app.Map("/metrics", metrics =>
        {
            metrics.Use(
                (context, next) =>
                    _secret is null
                        ? RefuseAsync(
                            context,
                            StatusCodes.Status404NotFound,
                            $"Metrics are off. Set {Secret} to serve them."
                        )
                    : !HasSecret(context.Request)
                        ? RefuseAsync(context, StatusCodes.Status401Unauthorized, $"Send {Secret} as a bearer token.")
                    : next(context)
            );
            if (_secret is not null)
                metrics.UseOpenTelemetryPrometheusScrapingEndpoint(_ => true);
        });

    private static Task RefuseAsync(HttpContext context, int status, string reason)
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

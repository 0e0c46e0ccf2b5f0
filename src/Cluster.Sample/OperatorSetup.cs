using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Sample.SignIn;
using Akka.Hosting;

namespace ActorCluster.Sample;

/// <summary>
/// Registers the <see cref="Beacon"/> controller if it is configured, and maps the routes for operators: the status,
/// draining a node, moving a controller, and the control centre. They require the admin role, except for the status in
/// a trial.
/// </summary>
internal static class OperatorSetup
{
    private const string OperatorsPolicy = "operators";

    public static AkkaConfigurationBuilder WithBeacon(
        this AkkaConfigurationBuilder akka,
        IConfiguration configuration
    ) => IsBeaconConfigured(configuration) ? akka.WithController<Beacon>() : akka;

    public static void AddOperators(this IServiceCollection services) =>
        services
            .AddAuthorizationBuilder()
            .AddPolicy(OperatorsPolicy, policy => policy.RequireRole(UserPrincipal.AdminRole));

    public static void MapOperators(this WebApplication app)
    {
        app.UseAuthorization();
        var status = app.MapClusterStatus();
        if (!app.Services.GetRequiredService<ProxySignIn>().IsTrial)
            status.RequireAuthorization(OperatorsPolicy);
        app.MapClusterDrain(OperatorsPolicy);
        app.MapClusterSwitch(OperatorsPolicy);
        app.MapClusterCentre(OperatorsPolicy);
    }

    private static bool IsBeaconConfigured(IConfiguration configuration) =>
        configuration[Beacon.Key] is { Length: > 0 };
}

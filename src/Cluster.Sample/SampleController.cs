using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Sample.SignIn;
using Akka.Hosting;

namespace ActorCluster.Sample;

/// <summary>Adds the <see cref="Beacon"/> where it is wanted, and the routes of admins.</summary>
internal static class SampleController
{
    private const string Operators = "operators";

    public static AkkaConfigurationBuilder WithBeacon(
        this AkkaConfigurationBuilder akka,
        IConfiguration configuration
    ) => IsWanted(configuration) ? akka.WithController<Beacon>() : akka;

    public static void AddOperators(this IServiceCollection services) =>
        services.AddAuthorizationBuilder().AddPolicy(Operators, policy => policy.RequireRole(Person.Admin));

    public static void MapOperators(this WebApplication app)
    {
        app.UseAuthorization();
        app.MapClusterDrain(Operators);
        app.MapClusterSwitch(Operators);
        app.MapClusterCentre(Operators);
    }

    private static bool IsWanted(IConfiguration configuration) => configuration[Beacon.Key] is { Length: > 0 };
}

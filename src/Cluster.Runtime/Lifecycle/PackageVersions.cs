using System.Reflection;
using ActorCluster.Hosting;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Checks that the application has only one version of the packages that use each other's internal types. A mix would
/// otherwise fail at some later call with a <see cref="MissingMemberException"/> or a <see cref="TypeLoadException"/>.
/// </summary>
/// <remarks>
/// Packages of other versions call this class, so its name and its members' signatures must not change.
/// </remarks>
internal static class PackageVersions
{
    private static readonly string[] s_packages =
    [
        "ActorCluster.Runtime",
        "ActorCluster.Entities",
        "ActorCluster.Core",
        "ActorCluster.Gateway",
        "ActorCluster.Files.S3",
        "ActorCluster.AI",
        "ActorCluster.WebPush",
        "ActorCluster.Testing",
    ];

    /// <summary>The packages that this application has, the lowest first.</summary>
    public static IReadOnlyList<Assembly> Installed { get; } = [.. s_packages.Select(Find).OfType<Assembly>()];

    /// <summary>The error message if this application's packages differ in version; otherwise null.</summary>
    public static string? Mismatch { get; } =
        DescribeMismatch(Installed.Select(package => (package.GetName().Name!, VersionOf(package))));

    /// <summary>Rejects the start if this application's packages differ in version.</summary>
    /// <exception cref="ClusterStartException">The versions differ.</exception>
    public static void Verify()
    {
        if (Mismatch is { } message)
            throw new ClusterStartException(message);
    }

    /// <summary>Returns one line that lists the packages if their versions differ; otherwise null.</summary>
    /// <param name="packages">Each package with its version, which is null if the application does not have it.</param>
    public static string? DescribeMismatch(IEnumerable<(string Name, string? Version)> packages)
    {
        var present = packages.Where(package => package.Version is not null).ToList();
        if (present.DistinctBy(package => package.Version).Count() <= 1)
            return null;

        var list = string.Join(", ", present.Select(package => $"{package.Name} {package.Version}"));
        return $"This application mixes versions of ActorCluster: {list}. Reference the same version of all of them.";
    }

    /// <summary>Returns a package's version without build metadata.</summary>
    private static string? VersionOf(Assembly package) =>
        package.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion.Split('+')[0];

    private static Assembly? Find(string package)
    {
        try
        {
            // The assembly may not be loaded yet, because its first use can come long after the start.
            return Assembly.Load(package);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }
}

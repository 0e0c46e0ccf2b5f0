using System.Runtime.CompilerServices;
using ActorCluster.Common;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Lifecycle;

/// <summary>Finds the section <c>Cluster</c> of the .NET host, for an application that passes none.</summary>
internal static class HostSettings
{
    private const string Section = "Cluster";

    /// <summary>Returns the host's section, which is empty if the actor system has no host.</summary>
    public static IConfigurationSection Of(AkkaConfigurationBuilder akka)
    {
        var host = ServicesOf(akka)
            .Where(service => service.ServiceType == typeof(HostBuilderContext) && !service.IsKeyedService)
            .Select(service => service.ImplementationInstance)
            .OfType<HostBuilderContext>()
            .LastOrDefault();
        return (host?.Configuration ?? new ConfigurationBuilder().Build()).GetSection(Section);
    }

    /// <summary>Returns the host's section, with other keys in the place of those under <c>Store</c>.</summary>
    public static IConfigurationSection WithStore(AkkaConfigurationBuilder akka, IConfigurationSection store)
    {
        var others = Of(akka)
            .GetChildren()
            .Where(child => !child.Key.Equals("Store", StringComparison.OrdinalIgnoreCase))
            .SelectMany(child => child.AsEnumerable());
        var storeKeys = store
            .AsEnumerable(makePathsRelative: true)
            .Select(pair => KeyValuePair.Create($"{Section}:Store:{pair.Key}", pair.Value));
        return new ConfigurationBuilder().AddInMemoryCollection([.. others, .. storeKeys]).Build().GetSection(Section);
    }

    /// <summary>Returns the part of a section that an options object has settings for.</summary>
    public static IConfigurationSection KeysOf(object options, IConfigurationSection section)
    {
        var names = Setting.AllOf(options).ConvertAll(setting => setting.Name);
        var own = section
            .GetChildren()
            .Where(child =>
                names.Contains(SecretFiles.SettingOf(child.Key) ?? child.Key, StringComparer.OrdinalIgnoreCase)
            )
            .SelectMany(child => child.AsEnumerable());
        return new ConfigurationBuilder().AddInMemoryCollection(own).Build().GetSection(section.Path);
    }

    /// <summary>
    /// Features need their settings while <c>AddAkka</c> runs, and Akka.Hosting gives them no public way to the host.
    /// </summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "ServiceCollection")]
    private static extern ref IServiceCollection ServicesOf(AkkaConfigurationBuilder akka);
}

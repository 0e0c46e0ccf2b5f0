using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Controllers;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>Adds work that runs once in the cluster.</summary>
public static class ControllerExtensions
{
    /// <summary>Below <c>Cluster</c>: one section for each controller, by its name.</summary>
    internal const string Section = "Controllers";

    /// <summary>Runs <typeparamref name="T"/> on one node of the cluster at a time. Add it alike on all nodes, or name those that have it in <see cref="ControllerOptions.Hosts"/>.</summary>
    /// <typeparam name="T">The work; its constructor gets services of the program.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="configure">Where it runs; <c>Cluster:Controllers:NAME</c> may change it.</param>
    /// <param name="name">1 to 64 letters, digits, '-', '_' or '.'; null: of the type, as <c>nightly-report</c> of <c>NightlyReport</c>.</param>
    /// <exception cref="InvalidOperationException"><see cref="ClusterNodeExtensions.WithClusterNode"/> was not called before.</exception>
    /// <exception cref="ClusterStartException">Settings cannot be; one line for each.</exception>
    public static AkkaConfigurationBuilder WithController<T>(this AkkaConfigurationBuilder akka, Action<ControllerOptions>? configure = null, string? name = null)
        where T : class, IController
    {
        ArgumentNullException.ThrowIfNull(akka);
        Add(ClusterNode.Of(akka), name ?? ControllerNames.Of(typeof(T)), configure, ActivatorUtilities.GetServiceOrCreateInstance<T>);
        return akka;
    }

    internal static void Add(
        ClusterNode node, string name, Action<ControllerOptions>? configure, Func<IServiceProvider, IController> make, bool alwaysFailsOver = false, Func<bool>? isUnfit = null)
    {
        var options = new ControllerOptions();
        configure?.Invoke(options);
        var unread = ClusterOptionsBinder.Bind(options, node.Settings.GetSection($"{Section}:{name}")).Faults;
        if (unread.AddRange(ControllerNames.Faults(name, options, node.ControllerSetups.Select(s => s.Plan.Name))) is { Length: > 0 } faults) throw new ClusterStartException(string.Join('\n', faults));
        node.ControllerSetups = node.ControllerSetups.Add(new ControllerSetup(new ControllerPlan(name, options.HostList, options.Mode) { AlwaysFailsOver = alwaysFailsOver }, make, isUnfit));
    }

    /// <summary>Whoever misspells a controller's name would wonder why its settings change nothing.</summary>
    /// <exception cref="ClusterStartException">There are settings for a controller that this program does not have.</exception>
    internal static void RefuseUnknown(IConfigurationSection settings, ImmutableArray<ControllerSetup> setups)
    {
        var names = setups.Select(s => s.Plan.Name).ToList();
        var faults = settings.GetSection(Section).GetChildren().Where(c => !names.Contains(c.Key, StringComparer.OrdinalIgnoreCase))
            .Select(c => $"{c.Path} is for no controller of this program; it has {(names.Count == 0 ? "none" : string.Join(", ", names))}. Correct the name or remove it.").ToList();
        if (faults.Count > 0) throw new ClusterStartException(string.Join('\n', faults));
    }
}

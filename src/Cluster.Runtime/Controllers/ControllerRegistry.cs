using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Controllers;

/// <summary>The controllers that the application has added to this node, and their host once the node is a member.</summary>
/// <param name="settings">The node's section, whose <c>Controllers:NAME</c> overrides what the code says.</param>
/// <param name="isPostgres">Selects the default timing.</param>
internal sealed class ControllerRegistry(IConfigurationSection settings, bool isPostgres)
{
    /// <summary>The controller that runs schedules and hooks, and whose node the settings of jobs refer to.</summary>
    public const string NodeController = "node-controller";

    /// <summary>Can be changed until the actor system starts.</summary>
    public ControllerTimes Times { get; set; } = isPostgres ? ControllerTimes.Postgres : ControllerTimes.Default;

    public ImmutableArray<ControllerSetup> Setups { get; private set; } = [];

    /// <summary>Null before the node is a member, and if there are no controllers.</summary>
    public ControllerHost? Host { get; set; }

    /// <summary>The incarnation that runs <see cref="NodeController"/>; 0 for none.</summary>
    public long NodeControllerIncarnationId => RowOf(NodeController)?.IncarnationId ?? 0;

    /// <summary>As it was read last; null if it is not known yet.</summary>
    public ControllerRow? RowOf(string name) => Host?.Rows.FirstOrDefault(row => row.Name == name);

    /// <exception cref="ClusterStartException">Its name or settings are invalid; one line for each fault.</exception>
    public void Add(
        string name,
        Action<ControllerOptions>? configure,
        Func<IServiceProvider, IController> make,
        bool alwaysFailsOver = false,
        Func<bool>? isUnfit = null
    )
    {
        var options = new ControllerOptions();
        configure?.Invoke(options);
        var faults = ClusterOptionsBinder
            .Bind(options, settings.GetSection($"{ISettingsRoot.Controllers}:{name}"))
            .Faults.AddRange(ControllerNames.Faults(name, options, Setups.Select(setup => setup.Plan.Name)));
        if (!faults.IsEmpty)
            throw new ClusterStartException(string.Join('\n', faults));

        var plan = new ControllerPlan(name, options.HostList, options.Mode) { AlwaysFailsOver = alwaysFailsOver };
        Setups = Setups.Add(new ControllerSetup(plan, make, isUnfit));
    }

    /// <summary>Settings under a misspelled name would silently change nothing.</summary>
    /// <exception cref="ClusterStartException">There are settings for a controller that the application does not have.</exception>
    public void RejectUnknownSettings()
    {
        var names = Setups.Select(setup => setup.Plan.Name).ToList();
        var known = string.Join(", ", names.DefaultIfEmpty("none"));
        var faults = settings
            .GetSection(ISettingsRoot.Controllers)
            .GetChildren()
            .Where(section => !names.Contains(section.Key, StringComparer.OrdinalIgnoreCase))
            .Select(section =>
                $"{section.Path} is for no controller of this program; it has {known}. Correct the name or remove it."
            )
            .ToList();
        if (faults.Count > 0)
            throw new ClusterStartException(string.Join('\n', faults));
    }
}

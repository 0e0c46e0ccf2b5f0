using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Controller;

/// <summary>
/// The controllers that the application has added to this node, and the <see cref="ControllerHost"/> that runs them
/// once the node is a member. A controller is work that runs on one node at a time.
/// </summary>
/// <param name="settings">
/// The node's configuration section. Its <c>Controllers:NAME</c> overrides the options set in code.
/// </param>
/// <param name="isPostgres">Selects the default timing.</param>
internal sealed class ControllerRegistry(IConfigurationSection settings, bool isPostgres)
{
    /// <summary>
    /// The name of the controller that runs schedules and hooks. The job settings call its node "the controller's
    /// node".
    /// </summary>
    public const string NodeController = "node-controller";

    /// <summary>The timing of all controllers. It can be changed until the actor system starts.</summary>
    public ControllerTimes Times { get; set; } = isPostgres ? ControllerTimes.Postgres : ControllerTimes.Default;

    public ImmutableArray<ControllerSetup> Setups { get; private set; } = [];

    /// <summary>Runs the controllers; null before the node is a member, and if there are no controllers.</summary>
    public ControllerHost? Host { get; set; }

    /// <summary>The incarnation that runs <see cref="NodeController"/>; 0 for none.</summary>
    public long NodeControllerIncarnationId => RowOf(NodeController)?.IncarnationId ?? 0;

    /// <summary>Returns a controller's row as last read; null if it is not known yet.</summary>
    public ControllerRow? RowOf(string name) => Host?.Rows.FirstOrDefault(row => row.Name == name);

    /// <summary>
    /// Registers a controller. <see cref="ControllerSetup"/> and <see cref="ControllerPlan"/> describe the parameters.
    /// </summary>
    /// <exception cref="ClusterStartException">
    /// Its name or settings are invalid. The message has one line for each error.
    /// </exception>
    public void Add(
        string name,
        Action<ControllerOptions>? configure,
        Func<IServiceProvider, IController> create,
        bool alwaysFailsOver = false,
        Func<bool>? isUnfit = null,
        bool mayOutliveTerm = false
    )
    {
        var options = new ControllerOptions();
        configure?.Invoke(options);
        var errors = ClusterOptionsBinder
            .Bind(options, settings.GetSection($"{ISettingsRoot.Controllers}:{name}"))
            .AddRange(ControllerNames.Validate(name, options, Setups.Select(setup => setup.Plan.Name)));
        if (!errors.IsEmpty)
            throw new ClusterStartException(string.Join('\n', errors));

        var plan = new ControllerPlan(name, options.HostList, options.Mode) { AlwaysFailsOver = alwaysFailsOver };
        Setups = Setups.Add(new ControllerSetup(plan, create, isUnfit) { MayOutliveTerm = mayOutliveTerm });
    }

    /// <summary>
    /// Rejects settings for unknown controllers, because a misspelled name would silently have no effect.
    /// </summary>
    /// <exception cref="ClusterStartException">
    /// There are settings for a controller that the application does not have.
    /// </exception>
    public void RejectUnknownSettings()
    {
        var names = Setups.Select(setup => setup.Plan.Name).ToList();
        var known = string.Join(", ", names.DefaultIfEmpty("none"));
        var errors = settings
            .GetSection(ISettingsRoot.Controllers)
            .GetChildren()
            .Where(section => !names.Contains(section.Key, StringComparer.OrdinalIgnoreCase))
            .Select(section =>
                $"{section.Path} matches no controller of this program; it has {known}. Correct the name or remove it."
            )
            .ToList();
        if (errors.Count > 0)
            throw new ClusterStartException(string.Join('\n', errors));
    }
}

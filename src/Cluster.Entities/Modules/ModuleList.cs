using System.Reflection;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Modules;

/// <summary>The modules of some packages, in the order in which they start.</summary>
internal sealed class ModuleList
{
    private readonly List<ModuleAttribute> _ordered = [];

    /// <param name="packages">The packages, the lowest first.</param>
    public ModuleList(params IEnumerable<Assembly> packages)
        : this([
            .. packages.SelectMany(package =>
                package
                    .GetCustomAttributes<ModuleAttribute>()
                    .OrderBy(module => module.Type.Name, StringComparer.Ordinal)
            ),
        ]) { }

    /// <exception cref="InvalidOperationException">Modules depend on each other.</exception>
    public ModuleList(IReadOnlyList<ModuleAttribute> modules)
    {
        var owners = modules
            .SelectMany(
                module => module.Shared.Select(part => part.PropertyType).Append(module.Type),
                (module, type) => (type, module)
            )
            .ToDictionary();
        foreach (var module in modules.OrderBy(module => module.Turn))
            Place(module, []);

        void Place(ModuleAttribute module, ModuleAttribute[] waiting)
        {
            if (_ordered.Exists(placed => placed.Type == module.Type))
                return;
            if (waiting.Any(other => other.Type == module.Type))
                throw new InvalidOperationException(
                    $"These modules need each other: {string.Join(", ", waiting.Select(other => other.Type.Name))}."
                );
            foreach (var needed in module.Constructor.GetParameters().Select(p => p.ParameterType).Concat(module.After))
                if (owners.TryGetValue(needed, out var owner))
                    Place(owner, [.. waiting, module]);
            _ordered.Add(module);
        }
    }

    /// <summary>The modules of all packages of ActorCluster that this application has.</summary>
    public static ModuleList Installed => field ??= new(PackageVersions.Installed);

    public IReadOnlyList<ModuleAttribute> All => _ordered;

    /// <summary>Whether the modules of rooms, presence and operations are among them.</summary>
    public bool HasCore => _ordered.Exists(module => module.Type.Assembly != typeof(ModuleList).Assembly);

    public IEnumerable<Migration> Tables => _ordered.SelectMany(module => module.Tables);

    public IEnumerable<WireType> WireTypes =>
        _ordered.SelectMany(module => module.WireTypes).Reverse().DistinctBy(wire => wire.Type);

    /// <summary>Creates the modules, and adds them to a node.</summary>
    /// <exception cref="InvalidOperationException">A constructor takes something that nothing provides.</exception>
    public void AddTo(ClusterNode node, ClusterOptions options)
    {
        var parts = new object[] { node.State, node.Controllers, options }.ToDictionary(part => part.GetType());
        foreach (var module in _ordered)
        {
            var arguments =
                from parameter in module.Constructor.GetParameters()
                select parts.GetValueOrDefault(parameter.ParameterType)
                    ?? throw new InvalidOperationException(
                        $"{module.Type.Name} takes {parameter.ParameterType.Name}, which no module marks as [Shared]."
                    );
            var created = module.Constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, [.. arguments], null);
            parts.Add(module.Type, node.Add((NodeFeature)created));
            foreach (var part in module.Shared)
                parts.Add(part.PropertyType, part.GetValue(created)!);
        }

        node.Migrations.AddRange(Tables);
    }
}

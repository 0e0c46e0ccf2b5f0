using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Modules;

/// <summary>
/// A <see cref="NodeFeature"/> that every node with its package has. It registers itself by a
/// <see cref="ModuleAttribute{T}"/> in its own file, and nothing else lists it.
/// </summary>
/// <remarks>
/// Its constructor can take the <see cref="NodeState"/>, the <c>ClusterOptions</c>, the
/// <see cref="ControllerRegistry"/>, other modules, and what those mark as <see cref="SharedAttribute"/>. It starts
/// after the modules that it takes something from, and stops before them. The members below are static, because the
/// tool and the application's services need them without a node.
/// </remarks>
internal interface IModule
{
    /// <summary>
    /// The migrations of its tables. They are applied even while the feature is off, because other nodes may use it.
    /// </summary>
    static virtual IReadOnlyList<Migration> Tables => [];

    /// <summary>Its sections of <c>Cluster</c>, each with a type of its own.</summary>
    static virtual IReadOnlyList<(string Name, Type Type)> Sections => [];

    /// <summary>What it sends and stores through Akka.NET. A later module's entry replaces one of the same type.</summary>
    static virtual IReadOnlyList<WireType> WireTypes => [];

    /// <summary>The modules that must start before it, besides those of its constructor.</summary>
    static virtual IReadOnlyList<Type> After => [];

    /// <summary>Its place among the modules that do not depend on it, and that it does not depend on.</summary>
    static virtual Turn Turn => Turn.Usual;

    /// <summary>Returns a line for each invalid setting, with the key, the value and the fix.</summary>
    static virtual IEnumerable<string> Validate(ClusterOptions options) => [];

    /// <summary>Adds to the application's services. The module itself is already one of them.</summary>
    static virtual void AddServices(IServiceCollection services) { }
}

internal enum Turn
{
    Early,
    Usual,
    Late,
}

/// <summary>Marks a module's property whose value other modules' constructors can take, by its type.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class SharedAttribute : Attribute;

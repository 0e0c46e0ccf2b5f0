using System.Reflection;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Modules;

/// <summary>Describes an <see cref="IModule"/> without creating it.</summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal abstract class ModuleAttribute(Type type) : Attribute
{
    public Type Type => type;

    public ConstructorInfo Constructor => type.GetConstructors().Single();

    public PropertyInfo[] Shared =>
        field ??= [.. type.GetProperties().Where(p => p.IsDefined(typeof(SharedAttribute)))];

    public abstract IReadOnlyList<Migration> Tables { get; }

    public abstract IReadOnlyList<(string Name, Type Type)> Sections { get; }

    public abstract IReadOnlyList<WireType> WireTypes { get; }

    public abstract IReadOnlyList<Type> After { get; }

    public abstract Turn Turn { get; }

    public abstract IEnumerable<string> Validate(ClusterOptions options);

    public abstract void AddServices(IServiceCollection services, Func<IServiceProvider, ClusterNode> nodeOf);
}

/// <summary>Registers a module: <c>[assembly: Module&lt;SearchFeature&gt;]</c>.</summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class ModuleAttribute<T>() : ModuleAttribute(typeof(T))
    where T : NodeFeature, IModule
{
    public override IReadOnlyList<Migration> Tables => T.Tables;

    public override IReadOnlyList<(string Name, Type Type)> Sections => T.Sections;

    public override IReadOnlyList<WireType> WireTypes => T.WireTypes;

    public override IReadOnlyList<Type> After => T.After;

    public override Turn Turn => T.Turn;

    public override IEnumerable<string> Validate(ClusterOptions options) => T.Validate(options);

    public override void AddServices(IServiceCollection services, Func<IServiceProvider, ClusterNode> nodeOf) =>
        T.AddServices(services.AddSingleton(provider => nodeOf(provider).Get<T>()));
}

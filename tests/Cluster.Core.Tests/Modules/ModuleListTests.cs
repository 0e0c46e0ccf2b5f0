using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Modules;

namespace ActorCluster.Tests.Modules;

public sealed class ModuleListTests
{
    [Fact]
    public void A_module_starts_after_what_it_takes_or_names() =>
        Assert.Equal(
            "Provider Taker Follower Last",
            OrderOf(
                new ModuleAttribute<Last>(),
                new ModuleAttribute<Follower>(),
                new ModuleAttribute<Taker>(),
                new ModuleAttribute<Provider>()
            )
        );

    [Fact]
    public void Modules_that_need_each_other_are_named() =>
        Assert.Equal(
            "These modules need each other: Hen, Egg.",
            Assert
                .Throws<InvalidOperationException>(() =>
                    OrderOf(new ModuleAttribute<Hen>(), new ModuleAttribute<Egg>())
                )
                .Message
        );

    [Theory]
    [InlineData("Journal Hooks EntityHost Rooms Clients Diagnostics")] // They stop in the reverse order.
    [InlineData("Journal Hooks Jobs")]
    [InlineData("Chat Clients")]
    [InlineData("Presence Clients")]
    [InlineData("Conferences Clients")]
    [InlineData("Files Diagnostics")]
    [InlineData("Journal EntityKinds EntityRepairs")]
    [InlineData("Rooms Search Upgrades")]
    [InlineData("UserData Upgrades")]
    [InlineData("Feed Upgrades UserIds")]
    public void The_product_starts_in_this_order(string order)
    {
        var wanted = order.Split(' ').Select(name => $"{name}Feature").ToList();

        Assert.Equal(wanted, ModuleList.Installed.All.Select(module => module.Type.Name).Where(wanted.Contains));
    }

    [Fact]
    public void Each_class_that_is_a_module_is_registered() =>
        Assert.Equal(
            PackageVersions
                .Installed.SelectMany(package => package.GetTypes())
                .Where(type => type.IsClass && type.IsAssignableTo(typeof(IModule)))
                .Select(type => type.Name)
                .Order(),
            ModuleList.Installed.All.Select(module => module.Type.Name).Order()
        );

    [Fact]
    public void No_migration_or_section_has_two_owners()
    {
        Assert.Distinct(ClusterSchema.All.Select(migration => (migration.Feature, migration.Number)));
        var sections = ModuleList.Installed.All.SelectMany(module => module.Sections).ToList();
        Assert.Distinct(sections.Select(section => section.Type));
        Assert.Distinct(Setting.AllOf(new ClusterOptions()).Select(setting => setting.Name));
    }

    private static string OrderOf(params ModuleAttribute[] modules) =>
        string.Join(' ', new ModuleList(modules).All.Select(module => module.Type.Name));

    private sealed class Provider : NodeFeature, IModule
    {
        [Shared]
        public Version Part { get; } = new(1, 2);
    }

    private sealed class Taker(Version part) : NodeFeature, IModule
    {
        public Version Part => part;
    }

    private sealed class Follower : NodeFeature, IModule
    {
        public static IReadOnlyList<Type> After => [typeof(Taker)];
    }

    private sealed class Last : NodeFeature, IModule
    {
        public static Turn Turn => Turn.Late;
    }

    private sealed class Hen : NodeFeature, IModule
    {
        public static IReadOnlyList<Type> After => [typeof(Egg)];
    }

    private sealed class Egg : NodeFeature, IModule
    {
        public static IReadOnlyList<Type> After => [typeof(Hen)];
    }
}

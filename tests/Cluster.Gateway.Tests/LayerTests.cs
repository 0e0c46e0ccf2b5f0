using System.Text.RegularExpressions;
using ActorCluster.Hosting;
using ArchUnitNET.Domain;
using ArchUnitNET.Loader;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// A type may use only the layers before its own. Its layer is its folder, because public types keep their released
/// namespaces.
/// </summary>
[Trait(Needs.Name, Needs.Time)]
public sealed partial class LayerTests
{
    private static readonly string[] s_layers =
    [
        .. Of(
            "Runtime",
            "Common Upgrades Storage Events Membership Background Links Leases Standalone Controller Lifecycle"
        ),
        .. Of(
            "Entities",
            "Persistence/Serialization Modules Persistence Sharding Entities Jobs Hooks Effects Import Upgrades"
        ),
        .. Of("Entities", "Diagnosis Setup"),
        .. Of("Core", "ChatRooms/Files ChatRooms ChatRooms/Search Presence ChatRooms/Entity Conferences/Media"),
        .. Of(
            "Core",
            "Conferences/Placement Conferences ChatRooms/Dispatch Operations/Notifications Operations/Backups"
        ),
        .. Of(
            "Core",
            "ChatRooms/Feed Upgrades Operations/UserData ChatRooms/Reports ChatRooms/History Operations/Admin"
        ),
        .. Of(
            "Gateway",
            "Protocol Subscriptions Sessions Files WebSockets Http Api Commands Hubs Admin Identity Endpoints"
        ),
        .. Of("SignalR", "Common Wire Links Clients Tables Nodes Hubs Setup"),
    ];

    /// <summary>
    /// The order of the folders in the layer ChatRooms. Those in one string may use each other; "" is ChatRooms itself.
    /// </summary>
    private static readonly string[] s_partsOfRooms =
    [
        "Model Commands Streams",
        "Serialization",
        "Storage Threads Mentions Unread",
        "Calls",
        "Subscriptions",
        "Actors",
        "",
    ];

    private static readonly Lazy<Architecture> s_product = new(() =>
        new ArchLoader()
            .LoadAssemblies(
                typeof(ClusterStoreExtensions).Assembly,
                typeof(ClusterOptions).Assembly,
                typeof(ActorCluster.ChatRooms.IChatRooms).Assembly,
                typeof(ClusterEndpoints).Assembly,
                typeof(SignalR.HubClient).Assembly
            )
            .Build()
    );

    private static readonly Lazy<Architecture> s_tests = new(() =>
        new ArchLoader().LoadAssembly(typeof(LayerTests).Assembly).Build()
    );

    [Fact]
    public void No_type_uses_a_later_layer() =>
        Assert.All(Violations(s_product.Value, LayersOfTheSources()), violation => Assert.Fail(violation));

    [Fact]
    public void No_part_of_the_rooms_uses_a_later_part()
    {
        var layers = LayersOfTheSources(PartOfRooms);

        Assert.Equal(Enumerable.Range(0, s_partsOfRooms.Length), layers.Values.Distinct().Order());
        Assert.Equal("", string.Join('\n', Violations(s_product.Value, layers)));
    }

    [Fact]
    public void Every_type_has_a_layer()
    {
        var layers = LayersOfTheSources();

        Assert.DoesNotContain(layers, type => type.Value < 0);
        Assert.DoesNotContain(s_product.Value.Types.Select(NameOf), name =>
            name.StartsWith("ActorCluster.", StringComparison.Ordinal) && LayerOf(name, layers) is null
        );
    }

    [Theory]
    [InlineData(nameof(InAField))]
    [InlineData(nameof(InAnAsyncMethod))]
    [InlineData(nameof(InALambda))]
    [InlineData(nameof(InAPattern))]
    public void A_planted_dependency_is_found(string planted)
    {
        var (lower, upper) = ($"{typeof(LayerTests).Namespace}.{planted}", typeof(UpperLayer).FullName!);

        Assert.Equal([$"{lower} uses {upper}"], Violations(s_tests.Value, new() { [lower] = 0, [upper] = 1 }));
    }

    [Fact]
    public void The_runtime_needs_no_mail_scheduler_or_journal() =>
        Assert.DoesNotContain(
            File.ReadLines(Path.Combine(Repository.Root, "src", "Cluster.Runtime", "packages.lock.json")),
            line => Regex.IsMatch(line, "\"(MailKit|Quartz|linq2db|Akka.Persistence.Sql)\"")
        );

    [Fact]
    public void The_entities_need_no_mail_client() =>
        Assert.DoesNotContain(
            File.ReadLines(Path.Combine(Repository.Root, "src", "Cluster.Entities", "packages.lock.json")),
            line => Regex.IsMatch(line, "MailKit|MimeKit|BouncyCastle")
        );

    private static IEnumerable<string> Of(string project, string folders) =>
        folders.Split(' ').Select(folder => $"Cluster.{project}/{folder}");

    private static List<string> Violations(Architecture architecture, Dictionary<string, int> layers) =>
        [
            .. (
                from type in architecture.Types
                from dependency in type.Dependencies
                from target in dependency
                    .TargetGenericArguments.Select(argument => argument.Type)
                    .Append(dependency.Target)
                // The loader confuses type parameters that have the same name. No type can use those of another.
                where target is not GenericParameter
                where LayerOf(NameOf(target), layers) > LayerOf(NameOf(type), layers)
                select $"{NameOf(type)} uses {NameOf(target)}"
            ).Distinct(),
        ];

    /// <summary>A nested type belongs to the type around it.</summary>
    private static string NameOf(IType type) => type.FullName.Split('+', '`', '<', '[')[0];

    /// <summary>Classes that Protocol Buffers generate are known by their namespace.</summary>
    private static int? LayerOf(string type, Dictionary<string, int> layers) =>
        layers.TryGetValue(type, out var layer)
        || layers.TryGetValue(type[..Math.Max(0, type.LastIndexOf('.'))], out layer)
            ? layer
            : null;

    /// <summary>
    /// Returns the position of a file in <see cref="s_partsOfRooms"/>; null for a file that has none.
    /// </summary>
    private static int? PartOfRooms(string[] path)
    {
        if (
            path is not [_, _, .. var folders, var file]
            || LayerOf(path) != Array.IndexOf(s_layers, "Cluster.Core/ChatRooms")
            || Path.GetExtension(file) != ".cs"
        )
            return null;
        return Array.FindIndex(s_partsOfRooms, part => part.Split(' ').Contains(folders.FirstOrDefault("")));
    }

    private static Dictionary<string, int> LayersOfTheSources() => LayersOfTheSources(path => LayerOf(path));

    /// <summary>A subfolder is in the layer of its folder, unless it is listed itself.</summary>
    private static int LayerOf(string[] path) =>
        Array.IndexOf(s_layers, string.Join('/', path.Take(3))) is >= 0 and var own
            ? own
            : Array.IndexOf(s_layers, $"{path[0]}/{path[1]}");

    private static Dictionary<string, int> LayersOfTheSources(Func<string[], int?> layerOfPath)
    {
        var layers = new Dictionary<string, int>();
        var sources = Path.Combine(Repository.Root, "src");
        foreach (var project in s_layers.Select(layer => layer.Split('/')[0]).Distinct())
        {
            foreach (
                var file in Directory.EnumerateFiles(Path.Combine(sources, project), "*", SearchOption.AllDirectories)
            )
            {
                var folders = Path.GetRelativePath(sources, file).Split(Path.DirectorySeparatorChar);
                if (folders[1] is "bin" or "obj" || Path.GetExtension(file) is not (".cs" or ".proto"))
                    continue;
                if (layerOfPath(folders) is not { } layer)
                    continue;
                var text = File.ReadAllText(file);
                var space = Namespace().Match(text).Groups[1].Value;
                if (file.EndsWith(".proto", StringComparison.Ordinal))
                    layers[space] = layer;
                foreach (Match type in Declaration().Matches(text))
                    layers[$"{space}.{type.Groups[1].Value}"] = layer;
            }
        }
        return layers;
    }

    [GeneratedRegex(@"^(?:namespace |option csharp_namespace = "")([\w.]+)", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(
        @"^(?:public|internal) (?:\w+ )*?(?:class|record struct|record|struct|interface|enum|delegate \S+) (\w+)",
        RegexOptions.Multiline
    )]
    private static partial Regex Declaration();
}

public sealed class UpperLayer
{
    public static int Value() => Environment.TickCount;
}

public sealed class InAField
{
    public List<UpperLayer>? Items { get; set; }
}

public static class InAnAsyncMethod
{
    public static async Task<int> RunAsync()
    {
        await Task.Yield();
        return UpperLayer.Value();
    }
}

public static class InALambda
{
    public static Func<int> Make(int offset) => () => offset + UpperLayer.Value();
}

public static class InAPattern
{
    public static bool Matches(object value) => value is UpperLayer;
}

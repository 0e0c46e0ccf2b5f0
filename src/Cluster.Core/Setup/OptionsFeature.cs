using System.Collections.Immutable;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>Holds the bound options, and logs at the start what became of the settings.</summary>
/// <param name="node">The node's state.</param>
/// <param name="options">Without faults.</param>
/// <param name="section">The path of their section.</param>
/// <param name="doubts">The node's warnings about settings, which it adds to.</param>
internal sealed class OptionsFeature(NodeState node, ClusterOptions options, string section, List<string> doubts)
    : NodeFeature
{
    public ClusterOptions Options { get; } = options;

    /// <summary>Keys of the former engine that mean nothing here.</summary>
    public ImmutableArray<string> Ignored { get; init; } = [];

    public IReadOnlyList<ImportedKey> Imported { get; init; } = [];

    public override void Configure(NodeContext context)
    {
        foreach (var key in Ignored)
            context.Log.Ignored(key);
        foreach (var key in Imported.DistinctBy(key => (key.Key, key.Why)))
            context.Log.Imported(OneLine.Of(key.Key), key.Became.Length > 0 ? key.Became : "nothing", key.Why);
        if (context.Services.GetService<IConfiguration>() is not { } configuration)
            return;
        doubts.AddRange(MisspelledKeys.Warnings(configuration, section, Options));
        if (Options.Node is not { Clients: "", DisableLan: false } || context.Services.GetService<IChatFront>() is null)
            return;
        var linkHost = node.OwnsCluster && NodeLink.TryParse(Options.Node.Link, out var link) ? link.Host : null;
        if (ListenUrl.Of(configuration["urls"], linkHost) is { Length: > 0 } url)
            node.Capabilities.Add(ChatNode.ListensAt + url);
    }
}

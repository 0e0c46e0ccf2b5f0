using System.Collections.Immutable;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>
/// Holds the bound options. At startup it logs the ignored and imported settings, warns of misspelled keys, and
/// announces the node's listen URL if no client URL is configured.
/// </summary>
/// <param name="node">The node's state.</param>
/// <param name="options">The validated options.</param>
/// <param name="section">The path of the options' configuration section.</param>
/// <param name="warnings">The node's list of warnings about settings, to which this feature adds.</param>
internal sealed class OptionsFeature(NodeState node, ClusterOptions options, string section, List<string> warnings)
    : NodeFeature
{
    public ClusterOptions Options { get; } = options;

    /// <summary>
    /// The configured keys that only the classic engine (the one before Akka.NET) read, and that have no effect in the
    /// current engine.
    /// </summary>
    public ImmutableArray<string> Ignored { get; init; } = [];

    /// <summary>The entries that were read from other products' configuration files (<c>Cluster:Import</c>).</summary>
    public IReadOnlyList<ImportedKey> Imported { get; init; } = [];

    public override void Configure(NodeContext context)
    {
        foreach (var key in Ignored)
            context.Log.ClassicSettingIgnored(key);
        foreach (var key in Imported.DistinctBy(key => (key.Key, key.Why)))
            context.Log.SettingImported(
                OneLine.Sanitize(key.Key),
                key.Became.Length > 0 ? key.Became : "nothing",
                key.Why
            );
        if (context.Services.GetService<IConfiguration>() is not { } configuration)
            return;
        warnings.AddRange(MisspelledKeys.Warnings(configuration, section, Options));
        if (
            Options.Node is not { Clients: "", DisableLan: false }
            || context.Services.GetService<IClientTransport>() is null
        )
            return;

        // The node has a gateway but no client URL. Publish the web server's address among the node's capabilities, the
        // strings that other nodes read from the membership table.
        var linkHost = node.OwnsCluster && NodeLink.TryParse(Options.Node.Link, out var link) ? link.Host : null;
        if (ListenUrl.Derive(configuration["urls"], linkHost) is { Length: > 0 } url)
            node.Capabilities.Add(ChatNode.ListensAt + url);
    }
}

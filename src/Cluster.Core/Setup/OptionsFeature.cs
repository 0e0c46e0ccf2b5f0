using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Hosting;

/// <summary>
/// Holds the bound options. At startup it logs the imported settings, rejects misspelled keys, and
/// announces the node's listen URL if no client URL is configured.
/// </summary>
/// <param name="node">The node's state.</param>
/// <param name="options">The validated options.</param>
/// <param name="section">The path of the options' configuration section.</param>
internal sealed class OptionsFeature(NodeState node, ClusterOptions options, string section) : NodeFeature
{
    public ClusterOptions Options { get; } = options;

    /// <summary>The entries that were read from other products' configuration files (<c>Cluster:Import</c>).</summary>
    public IReadOnlyList<ImportedKey> Imported { get; init; } = [];

    public override void Configure(NodeContext context)
    {
        foreach (var key in Imported.DistinctBy(key => (key.Key, key.Why)))
            context.Log.SettingImported(
                OneLine.Sanitize(key.Key),
                key.Became.Length > 0 ? key.Became : "nothing",
                key.Why
            );
        if (context.Services.GetService<IConfiguration>() is not { } configuration)
            return;
        if (string.Join('\n', MisspelledKeys.Find(configuration, section, Options)) is { Length: > 0 } errors)
            throw new ClusterStartException(errors);
        if (context.Services.GetService<IHostEnvironment>()?.IsDevelopment() == false)
            RejectTrialSettings(configuration);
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

    private void RejectTrialSettings(IConfiguration configuration)
    {
        var errors = TrialSettings.Find(
            Options.Secrets.FirstOrDefault(),
            configuration[$"{section}:Store:Sqlite"] ?? configuration.GetConnectionString(PlatformExtensions.Name),
            node.Store.File is { } file && !File.Exists(file) ? file : null,
            AppContext.BaseDirectory
        );
        if (string.Join('\n', errors) is { Length: > 0 } text)
            throw new ClusterStartException(text);
    }
}

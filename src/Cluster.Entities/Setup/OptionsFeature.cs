using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Hosting;

/// <summary>
/// Holds the bound options. At startup it rejects misspelled keys.
/// </summary>
/// <param name="node">The node's state.</param>
/// <param name="options">The validated options.</param>
/// <param name="section">The path of the options' configuration section.</param>
internal sealed class OptionsFeature(NodeState node, ClusterOptions options, string section) : NodeFeature
{
    public ClusterOptions Options { get; } = options;

    public override void Configure(NodeContext context)
    {
        if (context.Services.GetService<IConfiguration>() is not { } configuration)
            return;
        if (string.Join('\n', MisspelledKeys.Find(configuration, section, Options)) is { Length: > 0 } errors)
            throw new ClusterStartException(errors);
        if (context.Services.GetService<IHostEnvironment>()?.IsDevelopment() == false)
            RejectTrialSettings(configuration);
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

using System.Security.Cryptography;
using ActorCluster.Lifecycle;
using Akka.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway;

/// <summary>Runs an application in a test, with <c>WebApplicationFactory</c>.</summary>
public static class TemporaryCluster
{
    private static readonly string[] s_outside =
    [
        "Webhooks",
        "Notify",
        "Hooks",
        "Checkers",
        "Backup",
        "Files:Store",
        "Files:Folder",
        "Files:S3",
    ];

    /// <summary>
    /// Makes each host that is built a separate cluster: one node with a new SQLite database, data folder and secret,
    /// on a free port of the loopback. The files are deleted when the host stops. A rejected start throws
    /// <see cref="Hosting.ClusterStartException"/>.
    /// </summary>
    /// <param name="builder">The argument of <c>ConfigureWebHost</c> or <c>WithWebHostBuilder</c>.</param>
    /// <param name="section">The path of the section that the application passes to <c>WithClusterNode</c>.</param>
    /// <remarks>
    /// These values replace the application's, from whichever source. A later <c>UseSetting</c> replaces them in turn.
    /// <c>Cluster:PublicUrl</c> is cleared, and so are the settings that reach outside the test: webhooks,
    /// notifications, hooks, checkers, backups and file stores. A node that is downed does not rejoin.
    /// </remarks>
    public static IWebHostBuilder UseTemporaryCluster(this IWebHostBuilder builder, string section = "Cluster")
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentException.ThrowIfNullOrWhiteSpace(section);
        var folder = Path.Combine(Path.GetTempPath(), $"actorcluster-{Guid.NewGuid():n}");
        var settings = SettingsIn(folder).ToDictionary(setting => $"{section}:{setting.Key}", setting => setting.Value);

        // UseSetting makes the values visible before Build(), but configuration sources that the application adds later
        // would override them. So they are added a second time, as the last source.
        foreach (var (key, value) in settings)
            builder.UseSetting(key, value);
        builder.ConfigureAppConfiguration(
            (context, configuration) =>
            {
                var hidden = new HiddenSettings([.. s_outside.Select(key => $"{section}:{key}")]);
                var ofTest = context
                    .Configuration.AsEnumerable()
                    .Select(setting => setting.Key)
                    .Where(key => hidden.Hides(key) && builder.GetSetting(key) is not null)
                    .Concat(settings.Keys)
                    .ToDictionary(key => key, builder.GetSetting);
                configuration.Add(hidden).AddInMemoryCollection(ofTest);
            }
        );

        return builder.ConfigureServices(services =>
            services
                .AddSingleton<TestHost>()
                .AddSingleton<IHostedService>(provider => new Cleanup(
                    folder,
                    provider.GetService<AkkaConfigurationBuilder>()
                ))
        );
    }

    private static Dictionary<string, string> SettingsIn(string folder) =>
        new()
        {
            ["Data"] = folder,
            ["Node:Link"] = "127.0.0.1:0",
            ["Node:LinkHost"] = "",
            ["Node:Bind"] = "",
            ["PublicUrl"] = "",
            ["Secret"] = RandomNumberGenerator.GetHexString(64),
            ["SecretFile"] = "",
            ["Secret_File"] = "",
            ["Store:Sqlite"] = Path.Combine(folder, "cluster.db"),
            ["Store:Postgres"] = "",
            ["Store:PostgresFile"] = "",
            ["Store:Postgres_File"] = "",
        };

    /// <summary>
    /// Deletes the folder once, when the host is stopped or disposed. A host may be stopped twice at the same time, and
    /// a host that fails to start is disposed without being stopped.
    /// </summary>
    private sealed class Cleanup(string folder, AkkaConfigurationBuilder? akka) : HostLifecycle, IAsyncDisposable
    {
        private readonly Lazy<Task> _deleted = new(() =>
            DeleteAsync(folder, akka is null ? null : ClusterNode.Find(akka))
        );

        public override Task StoppedAsync(CancellationToken cancellationToken) => _deleted.Value;

        public ValueTask DisposeAsync() => new(_deleted.Value);

        private static async Task DeleteAsync(string folder, ClusterNode? node)
        {
            if (node is not null)
                await node.Stages.StopAsync().ConfigureAwait(false);
            try
            {
                Directory.Delete(folder, recursive: true);
            }
            catch (IOException)
            {
                // The folder was never created, or on Windows the test still has the database open. Neither should fail
                // the test.
            }
        }
    }
}

using System.Net;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Leases;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Configuration;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Adds a node to an actor system whose Akka.NET cluster the application configures and runs itself. It leaves the
/// application's own <c>akka</c> settings unchanged.
/// </summary>
internal static class ExistingCluster
{
    /// <summary>
    /// The settings of discovery, transport and downing. They are rejected here, because the application configures
    /// those.
    /// </summary>
    private static readonly string[] s_managedKeys =
    [
        "Node:Link",
        "Node:LinkHost",
        "Node:LinkPort",
        "Node:Bind",
        "Node:Roles",
        "Downing",
    ];

    /// <summary>Creates the node, and starts it after the application's actors.</summary>
    /// <param name="akka">The actor system's builder, after <c>WithClustering</c>.</param>
    /// <param name="section">A section like <c>Cluster</c>.</param>
    /// <param name="isShared">See <see cref="ClusterNode.SharesSettings"/>.</param>
    /// <exception cref="InvalidOperationException">The actor system has no cluster.</exception>
    /// <exception cref="ClusterStartException">
    /// Settings are invalid, or there is no database that the node can use.
    /// </exception>
    public static ClusterNode Attach(AkkaConfigurationBuilder akka, IConfigurationSection section, bool isShared)
    {
        var config = akka.Configuration.GetOrElse(Config.Empty);
        if (!HasCluster(akka, config))
        {
            throw new InvalidOperationException(
                "This actor system has no cluster yet. "
                    + "Inside AddAkka, first call your own .WithRemoting(...).WithClustering(...), "
                    + "or .WithClusterNode(...) to let ActorCluster run the cluster."
            );
        }

        var options = new RuntimeOptions { Node = { Name = DefaultName(config) } };
        // The other keys belong to features of the other packages, which validate them.
        var bindErrors = ClusterOptionsBinder.Bind(options, HostSettings.KeysOf(options, section));
        if (bindErrors.IsEmpty && options.Store.IsEmpty)
            options.Store = JournalDatabase.Find(config);
        options.Downing = new DowningOptions();
        var errors = bindErrors.IsEmpty ? bindErrors.AddRange(options.Validate()) : bindErrors;
        errors = errors.AddRange(
            from key in s_managedKeys
            where section.GetSection(key).Exists()
            select $"{section.Path}:{key} has no effect: "
                + "the application runs this cluster, with its own Akka.NET settings. Remove it."
        );
        if (!errors.IsEmpty)
            throw new ClusterStartException(string.Join('\n', errors));

        var state = new NodeState(options, ownsCluster: false);
        var node = ClusterNode.Add(akka, state, section, _ => new ExistingClusterFeature(state));
        node.SharesSettings = isShared;

        // The startup action runs after all of the application's actors and shard regions have started. It does not
        // await the node's start, which waits for cluster membership: the application may form its cluster only after
        // this action has returned.
        akka.AddHocon(StoreLease.DefaultSettings, HoconAddMode.Append)
            .AddStartup(
                (system, registry) =>
                {
                    node.Stages.Configure(system);
                    _ = Task.Run(() => node.Stages.StartAsync(system));
                }
            );
        return node;
    }

    /// <summary>
    /// Derives a node name from the actor system's host and port, so that it is unique in the cluster and survives a
    /// restart. Without a fixed port, a random suffix takes the port's place, and the name changes with each start.
    /// </summary>
    internal static string DefaultName(Config config)
    {
        var host = RemoteSetting("public-hostname") ?? RemoteSetting("hostname");
        if (host is null or "0.0.0.0" or "::" or "localhost" or "127.0.0.1" or "::1")
            host = Environment.MachineName;
        if (!IPAddress.TryParse(host, out _))
            host = host.Split('.')[0];
        var port = new[] { RemoteSetting("public-port"), RemoteSetting("port") }.FirstOrDefault(value =>
            value is not (null or "0")
        )
            ?? $"{Guid.NewGuid():n}"[..8];
        var hostPart = string.Concat(
                host.Select(letter => char.IsAsciiLetterOrDigit(letter) || letter == '.' ? letter : '-')
            )
            .Trim('-', '.');
        return $"{hostPart[..Math.Min(hostPart.Length, 55)]}-{port}".TrimStart('-');

        string? RemoteSetting(string key) =>
            config.HasPath($"akka.remote.dot-netty.tcp.{key}")
            && config.GetString($"akka.remote.dot-netty.tcp.{key}") is { Length: > 0 } value
                ? value
                : null;
    }

    private static bool HasCluster(AkkaConfigurationBuilder akka, Config config) =>
        akka.ActorRefProvider is { HasValue: true, Value: ProviderSelection.Cluster or ProviderSelection.Custom }
        || (
            config.HasPath("akka.actor.provider")
            && config.GetString("akka.actor.provider").Contains("cluster", StringComparison.OrdinalIgnoreCase)
        );
}

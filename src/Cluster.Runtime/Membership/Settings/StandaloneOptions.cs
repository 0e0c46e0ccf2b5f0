using System.Text.Json;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Configuration;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Membership;

/// <summary>Settings of an actor system that uses our downing or leases and nothing else: its section <c>actorcluster</c>, with the keys of a node.</summary>
internal sealed partial class StandaloneOptions
{
    public StoreOptions Store { get; set; } = new();

    public DowningOptions Downing { get; set; } = new();

    /// <exception cref="ConfigurationException">One line for each fault, with the keys as Akka spells them.</exception>
    public static StandaloneOptions Of(Config config, StoreOptions? ofTheNode = null)
    {
        var values = new Dictionary<string, string?>();
        foreach (var section in (string[])[nameof(Store), nameof(Downing)])
        {
            if (config.GetConfig($"actorcluster.{section.ToLowerInvariant()}") is not { IsEmpty: false } given)
                continue;
            foreach (var (key, value) in given.AsEnumerable())
            {
                var name = string.Concat(
                    key.Split('-', StringSplitOptions.RemoveEmptyEntries)
                        .Select(word => char.ToUpperInvariant(word[0]) + word[1..])
                );
                values[$"Cluster:{section}:{name}"] = TextOf(
                    value,
                    typeof(DowningOptions).GetProperty(name)?.PropertyType
                );
            }
        }
        var options = new StandaloneOptions();
        var unread = ClusterOptionsBinder
            .Bind(options, new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection("Cluster"))
            .Faults;
        if (options.Store.IsEmpty && ofTheNode is not null)
            options.Store = ofTheNode;
        string[] faults =
        [
            .. unread,
            .. options.Store.Faults(),
            .. DowningOptionsValidator.Faults(options.Downing, []),
        ];
        return faults.Length == 0 ? options : throw new ConfigurationException(Spelled(string.Join('\n', faults)));
    }

    /// <summary>The database of an actor system's leases: its node's, unless the application runs the cluster and names another one.</summary>
    public static StoreAddress StoreOf(ActorSystem system) =>
        NodeSetup.Of(system)?.Node is { } node
        && (node.OwnsCluster || !system.Settings.Config.HasPath("actorcluster.store"))
            ? node.Store
            : StorePasswordSetup.Apply(system, StoreLocation.Of(Of(system.Settings.Config).Store));

    /// <summary>A text with <c>actorcluster.downing.quorum-size</c> in place of <c>Cluster:Downing:QuorumSize</c>.</summary>
    public static string Spelled(string text) =>
        Key()
            .Replace(text, key =>
                key.Value == "Cluster:Node:Roles"
                    ? "akka.cluster.roles"
                    : "actor"
                        + string.Join('.', key.Value.Split(':').Select(JsonNamingPolicy.KebabCaseLower.ConvertName))
            );

    private static string TextOf(Akka.Configuration.Hocon.HoconValue value, Type? type)
    {
        try
        {
            if (type == typeof(TimeSpan))
                return value.GetTimeSpan().ToString();
            if (type == typeof(bool))
                return value.GetBoolean().ToString();
        }
        catch (Exception unread)
            when (unread is FormatException or NotSupportedException or OverflowException or ArgumentException)
        {
            // The binder says what it should have been.
        }
        return value.IsArray() ? string.Join(',', value.GetStringList()) : value.GetString();
    }

    [GeneratedRegex(@"\bCluster(:\w+)+")]
    private static partial Regex Key();
}

using System.Text.Json;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Akka.Configuration;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Standalone;

/// <summary>Settings of an actor system that uses our downing or leases and nothing else: its section <c>actorcluster</c>, with the keys of a node.</summary>
internal sealed partial class StandaloneOptions
{
    public StoreOptions Store { get; set; } = new();

    public DowningOptions Downing { get; set; } = new();

    /// <exception cref="ConfigurationException">One line for each fault, with the keys as Akka spells them.</exception>
    public static StandaloneOptions Of(Config config)
    {
        var values = new Dictionary<string, string?>();
        foreach (var section in (string[])[nameof(Store), nameof(Downing)])
        {
            if (config.GetConfig($"actorcluster.{section.ToLowerInvariant()}") is not { IsEmpty: false } given) continue;
            foreach (var (key, value) in given.AsEnumerable())
            {
                var name = string.Concat(key.Split('-', StringSplitOptions.RemoveEmptyEntries).Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
                values[$"Cluster:{section}:{name}"] = TextOf(value, typeof(DowningOptions).GetProperty(name)?.PropertyType);
            }
        }
        var options = new StandaloneOptions();
        var unread = ClusterOptionsBinder.Bind(options, new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection("Cluster")).Faults;
        string[] faults = [.. unread, .. ClusterOptionsValidator.Store(options.Store), .. DowningOptionsValidator.Faults(options.Downing, [])];
        return faults.Length == 0 ? options : throw new ConfigurationException(Spelled(string.Join('\n', faults)));
    }

    /// <summary>A text with <c>actorcluster.downing.quorum-size</c> in place of <c>Cluster:Downing:QuorumSize</c>.</summary>
    public static string Spelled(string text) =>
        Key().Replace(text, key => key.Value == "Cluster:Node:Roles" ? "akka.cluster.roles" : "actor" + string.Join('.', key.Value.Split(':').Select(JsonNamingPolicy.KebabCaseLower.ConvertName)));

    private static string TextOf(Akka.Configuration.Hocon.HoconValue value, Type? type)
    {
        try
        {
            if (type == typeof(TimeSpan)) return value.GetTimeSpan().ToString();
            if (type == typeof(bool)) return value.GetBoolean().ToString();
        }
        catch (Exception unread) when (unread is FormatException or NotSupportedException or OverflowException or ArgumentException)
        {
            // The binder says what it should have been.
        }
        return value.IsArray() ? string.Join(',', value.GetStringList()) : value.GetString();
    }

    [GeneratedRegex(@"\bCluster(:\w+)+")]
    private static partial Regex Key();
}

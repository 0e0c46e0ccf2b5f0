using System.Text.Json;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Configuration;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Membership;

/// <summary>
/// The settings of an actor system that uses only ActorCluster's downing or leases. They come from its HOCON section
/// <c>actorcluster</c>, which has a node's keys in kebab case.
/// </summary>
internal sealed partial class StandaloneOptions
{
    public StoreOptions Store { get; set; } = new();

    public DowningOptions Downing { get; set; } = new();

    /// <summary>Reads and validates the settings.</summary>
    /// <param name="config">The actor system's configuration.</param>
    /// <param name="nodeStore">
    /// The database of the actor system's node, if it has one. It is used if the section names none.
    /// </param>
    /// <exception cref="ConfigurationException">
    /// Settings are invalid. The message has one line for each error, with HOCON keys.
    /// </exception>
    public static StandaloneOptions Read(Config config, StoreOptions? nodeStore = null)
    {
        var values = new Dictionary<string, string?>();
        foreach (var section in (string[])[nameof(Store), nameof(Downing)])
        {
            if (config.GetConfig($"actorcluster.{section.ToLowerInvariant()}") is not { IsEmpty: false } sectionConfig)
                continue;
            foreach (var (key, value) in sectionConfig.AsEnumerable())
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
        var bindErrors = ClusterOptionsBinder.Bind(
            options,
            new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection("Cluster")
        );
        if (options.Store.IsEmpty && nodeStore is not null)
            options.Store = nodeStore;
        string[] errors =
        [
            .. bindErrors,
            .. options.Store.Validate(),
            .. DowningOptionsValidator.Validate(options.Downing, []),
        ];
        return errors.Length == 0
            ? options
            : throw new ConfigurationException(WithHoconKeys(string.Join('\n', errors)));
    }

    /// <summary>
    /// Returns the database for an actor system's leases. That is its node's database, unless the application runs the
    /// cluster and names another one.
    /// </summary>
    public static StoreAddress StoreOf(ActorSystem system) =>
        NodeSetup.Find(system)?.Node is { } node
        && (node.OwnsCluster || !system.Settings.Config.HasPath("actorcluster.store"))
            ? node.Store
            : StorePasswordSetup.Apply(system, StoreLocation.Resolve(Read(system.Settings.Config).Store));

    /// <summary>
    /// Rewrites the setting keys in a text as HOCON keys: <c>Cluster:Downing:QuorumSize</c> becomes
    /// <c>actorcluster.downing.quorum-size</c>.
    /// </summary>
    public static string WithHoconKeys(string text) =>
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
        catch (Exception cause)
            when (cause is FormatException or NotSupportedException or OverflowException or ArgumentException)
        {
            // The text is passed on unchanged, and the binder reports the expected format.
        }
        return value.IsArray() ? string.Join(',', value.GetStringList()) : value.GetString();
    }

    [GeneratedRegex(@"\bCluster(:\w+)+")]
    private static partial Regex Key();
}

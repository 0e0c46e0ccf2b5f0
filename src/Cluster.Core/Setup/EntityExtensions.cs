using System.Text.Json;
using ActorCluster.Common;
using ActorCluster.Entities;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds the application's own kinds of entity.</summary>
public static class EntityExtensions
{
    private const string Roles = "akka.cluster.roles";

    /// <summary>Traces and metrics name calls by their kind.</summary>
    private static readonly string[] s_reserved = ["room", "private", "direct", "conference", "presence"];

    /// <summary>
    /// Hosts a kind of entity as sharded, persistent actors. The application calls them through
    /// <see cref="IEntities{TState, TCommand, TEvent}"/>, which <see cref="ClusterServices.AddClusterServices"/> provides.
    /// </summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.</param>
    /// <param name="kind">
    /// 1 to 64 letters, digits, '-', '_' or '.', in any case. The events are stored under it, so it never changes.
    /// </param>
    /// <param name="rules">What the entities do.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <exception cref="InvalidOperationException">Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.</exception>
    /// <exception cref="ClusterStartException">The name is invalid or in use, or the types cannot be stored.</exception>
    public static AkkaConfigurationBuilder WithEntities<TState, TCommand, TEvent>(
        this AkkaConfigurationBuilder akka,
        string kind,
        IEntityRules<TState, TCommand, TEvent> rules,
        EntityOptions? options = null
    )
        where TState : notnull
        where TCommand : class
        where TEvent : class
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(rules);
        options ??= new EntityOptions();
        var node = CoreFeatures.Of(akka);
        var kinds = node.Get<EntityKindsFeature>();
        var name = kind.Trim().ToLowerInvariant();
        var fault =
            !PlainName.Is(name) ? $"is no name; {PlainName.Mend}"
            : s_reserved.Contains(name) ? "is one of ActorCluster's own; rename it"
            : kinds.Kinds.Any(other => other.Name == name) ? "was added twice; rename one"
            : kinds.Find<EntityKind<TState, TCommand, TEvent>>() is { } same
                ? $"has the same three types as '{same.Name}'; give it a type of its own"
            : null;
        if (fault is not null)
            throw new ClusterStartException($"WithEntities: the kind '{kind}' {fault}.");

        var role = string.IsNullOrWhiteSpace(options.Role) ? null : options.Role.Trim();
        var feature = node.Add(new EntityKindFeature(node.State, kinds.Host, KindOf(name, rules, options.Json), role));
        kinds.Add(feature);
        return feature.OwnRole is { } own ? WithRole(akka, own) : akka;
    }

    private static EntityKind<TState, TCommand, TEvent> KindOf<TState, TCommand, TEvent>(
        string name,
        IEntityRules<TState, TCommand, TEvent> rules,
        JsonSerializerOptions json
    )
        where TState : notnull
        where TCommand : class
        where TEvent : class
    {
        try
        {
            return new EntityKind<TState, TCommand, TEvent>(name, rules, json);
        }
        catch (Exception cause)
            when (cause is InvalidOperationException or InvalidDataException or NotSupportedException)
        {
            throw new ClusterStartException($"WithEntities: the kind '{name}' cannot be stored. {cause.Message}");
        }
    }

    private static AkkaConfigurationBuilder WithRole(AkkaConfigurationBuilder akka, string role)
    {
        var present = akka.Configuration.GetOrElse(Config.Empty).GetStringList(Roles, []);
        var quoted = present.Append(role).Select(name => $"\"{JsonEncodedText.Encode(name)}\"");
        return akka.AddHocon($"{Roles} = [{string.Join(", ", quoted)}]", HoconAddMode.Prepend);
    }
}

using System.Text.Json;
using ActorCluster.Common;
using ActorCluster.Effects;
using ActorCluster.Entities;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds the application's own kinds of entity.</summary>
public static class EntityExtensions
{
    private const string Roles = "akka.cluster.roles";

    /// <summary>
    /// The names of the built-in kinds. They are reserved because traces and metrics identify calls by their kind.
    /// </summary>
    private static readonly string[] s_reserved = ["room", "private", "direct", "conference", "presence"];

    /// <summary>
    /// Hosts a kind of entity as sharded, persistent actors. The application calls them through
    /// <see cref="IEntities{TState, TCommand, TEvent}"/>, which <see cref="ClusterServices.AddClusterServices"/>
    /// provides.
    /// </summary>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.
    /// </param>
    /// <param name="kind">
    /// The kind's name: 1 to 64 letters, digits, '-', '_' or '.', case-insensitive. Events are stored under it, so it
    /// must never change.
    /// </param>
    /// <param name="rules">The rules that define the entities' behaviour.</param>
    /// <param name="options">The kind's options; null for the defaults.</param>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
    /// <exception cref="ClusterStartException">
    /// The name is invalid or in use, or the types cannot be stored.
    /// </exception>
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
        options ??= new EntityOptions();
        var node = NodeModules.Of(akka);
        var kinds = node.Get<EntityKindsFeature>();
        var created = CreateKind(kind, rules, options, node.Get<EffectsFeature>().Names);
        var role = string.IsNullOrWhiteSpace(options.Role) ? null : options.Role.Trim();
        var feature = node.Add(new EntityKindFeature(node.State, kinds.Host, kinds.Rows, created, role));
        kinds.Add(feature);
        return feature.OwnRole is { } own ? WithRole(akka, own) : akka;
    }

    /// <exception cref="ClusterStartException">The name is invalid or in use, or a type cannot be stored.</exception>
    internal static EntityKind<TState, TCommand, TEvent> CreateKind<TState, TCommand, TEvent>(
        string kind,
        IEntityRules<TState, TCommand, TEvent> rules,
        EntityOptions options,
        KindNames others
    )
        where TState : notnull
        where TCommand : class
        where TEvent : class
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(rules);
        var name = kind.Trim().ToLowerInvariant();
        string? error = null;
        if (!PlainName.IsValid(name))
            error = $"is not a valid name; {PlainName.FixHint}";
        else if (s_reserved.Contains(name))
            error = "is reserved by ActorCluster; rename it";
        else if (others.Entities.Any(other => other.Name == name))
            error = "was added twice; rename one";
        else if (others.Entities.OfType<EntityKind<TState, TCommand, TEvent>>().FirstOrDefault() is { } same)
            error = $"has the same three types as '{same.Name}'; give it a state, command or event type of its own";
        if (error is not null)
            throw new ClusterStartException($"WithEntities: the kind '{kind}' {error}.");

        try
        {
            return new EntityKind<TState, TCommand, TEvent>(name, rules, options.Json)
            {
                Others = others,
                RulesType = rules.GetType(),
                RejectsChangedEvents = options.RejectChangedEvents,
            };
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

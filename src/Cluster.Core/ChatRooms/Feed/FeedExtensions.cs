using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Feed;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds code that runs after events are committed.</summary>
public static class FeedExtensions
{
    /// <summary>
    /// Delivers every committed event to <typeparamref name="T"/>, on one of the nodes that make this call.
    /// </summary>
    /// <typeparam name="T">The handler; its constructor gets services of the application.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="name">
    /// The handler's name, under which its position in the event feed (its cursor) is stored: 1 to 59 letters, digits,
    /// '-', '_' or '.'. A renamed handler does not continue from its old position.
    /// </param>
    /// <param name="configure">Changes the handler's options.</param>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
    /// <exception cref="ClusterStartException">
    /// The name is invalid or already in use, or an option is out of range.
    /// </exception>
    public static AkkaConfigurationBuilder WithFeedHandler<T>(
        this AkkaConfigurationBuilder akka,
        string name,
        Action<FeedOptions>? configure = null
    )
        where T : class, IFeedHandler
    {
        FeedOf(akka)
            .Add(
                new(name.ToLowerInvariant(), OptionsOf(configure), (scope, feedEvent, _, cancel) =>
                    ScopedInstance.CallAsync<T>(scope, handler => handler.HandleAsync(feedEvent, cancel))
                )
            );
        return akka;
    }

    /// <summary>
    /// Notifies <typeparamref name="T"/> of each user who was mentioned or sent a direct message while offline. It
    /// needs <c>WithPresence</c>.
    /// </summary>
    /// <inheritdoc cref="WithFeedHandler" path="/*[not(self::summary)]" />
    public static AkkaConfigurationBuilder WithMissedMessageHandler<T>(
        this AkkaConfigurationBuilder akka,
        string name,
        Action<FeedOptions>? configure = null
    )
        where T : class, IMissedMessageHandler
    {
        FeedOf(akka).AddMissed<T>(name.ToLowerInvariant(), OptionsOf(configure));
        return akka;
    }

    /// <summary>
    /// Delivers the committed events of one kind of entity to <typeparamref name="T"/>, on one of the nodes that make
    /// this call.
    /// </summary>
    /// <typeparam name="T">The handler; its constructor gets services of the application.</typeparam>
    /// <typeparam name="TEvent">The base type of the kind's events.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="name">The handler's name, as for <see cref="WithFeedHandler"/>.</param>
    /// <param name="kind">The kind, which <c>WithEntities</c> must have added before.</param>
    /// <param name="configure">Changes the handler's options.</param>
    /// <exception cref="ClusterStartException">
    /// The name is invalid or in use, the kind is unknown or has other events, or an option is out of range.
    /// </exception>
    public static AkkaConfigurationBuilder WithEntityFeedHandler<T, TEvent>(
        this AkkaConfigurationBuilder akka,
        string name,
        string kind,
        Action<FeedOptions>? configure = null
    )
        where T : class, IEntityFeedHandler<TEvent>
        where TEvent : class
    {
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(kind);
        var known = NodeModules.Of(akka).Get<EntityKindsFeature>().Find(kind.Trim().ToLowerInvariant())
            ?? throw new ClusterStartException(
                $"Feed handler '{name}': call WithEntities for the kind '{kind}' first."
            );
        if (known.EventType != typeof(TEvent))
            throw new ClusterStartException(
                $"Feed handler '{name}': the events of '{kind}' are {known.EventType.Name}, not {typeof(TEvent).Name}."
            );
        var entities = new EntityFeed(known, (scope, key, item, cancel) =>
            item.Content.IsDeletion
                ? ScopedInstance.CallAsync<T>(scope, handler => handler.HandleDeletionAsync(known.IdOf(key), cancel))
                : ScopedInstance.CallAsync<T>(scope, handler =>
                    handler.HandleAsync(known.EntryOf<TEvent>(key, item), cancel)
                )
        );
        FeedOf(akka).Add(new(name.ToLowerInvariant(), OptionsOf(configure), Handle: null) { Entities = entities });
        return akka;
    }

    /// <summary>Notifies <typeparamref name="T"/> of messages that stay unread, as their recipients wish.</summary>
    /// <inheritdoc cref="WithFeedHandler" path="/*[not(self::summary)]" />
    public static AkkaConfigurationBuilder WithNoticeHandler<T>(
        this AkkaConfigurationBuilder akka,
        string name,
        Action<FeedOptions>? configure = null
    )
        where T : class, INoticeHandler
    {
        ArgumentNullException.ThrowIfNull(name);
        FeedOf(akka)
            .AddNotices(name.ToLowerInvariant(), OptionsOf(configure), (scope, _, notice, cancel) =>
                ScopedInstance.CallAsync<T>(scope, handler => handler.HandleAsync(notice, cancel))
            );
        return akka;
    }

    private static FeedFeature FeedOf(AkkaConfigurationBuilder akka) => NodeModules.Of(akka).Get<FeedFeature>();

    private static FeedOptions OptionsOf(Action<FeedOptions>? configure)
    {
        var options = new FeedOptions();
        configure?.Invoke(options);
        return options;
    }
}

using System.Collections.Frozen;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>
/// The entity kinds that clients may use. The application exposes a kind by registering a policy for it. Thread-safe.
/// </summary>
internal sealed class ExposedKinds(IServiceProvider services, ILogger log)
{
    /// <summary>
    /// The rejection when a policy denies a request. It is also used for a kind that does not exist or has no policy,
    /// so that a client cannot tell these cases apart.
    /// </summary>
    public static readonly Rejection NotAllowed = new(
        nameof(RoomRefusal.NotAllowed),
        "You may not do that with this entity."
    );

    private readonly Lazy<FrozenDictionary<string, ExposedKind>> _kinds = new(() => Load(services, log));

    public ExposedKind? Find(string name) => _kinds.Value.GetValueOrDefault(name);

    private static FrozenDictionary<string, ExposedKind> Load(IServiceProvider services, ILogger log)
    {
        if (services.GetService<EntityKindsFeature>() is not { } feature)
            return FrozenDictionary<string, ExposedKind>.Empty;
        var policies = new ApplicationCalls(
            services,
            services.GetRequiredService<OptionsFeature>().Options.Limits.PolicyTimeout
        );
        return feature
            .Kinds.Select(kind => new ExposedKind(kind, feature, policies, log))
            .Where(exposed => ApplicationCalls.IsRegistered(services, exposed.PolicyType))
            .ToFrozenDictionary(exposed => exposed.Name, StringComparer.OrdinalIgnoreCase);
    }
}

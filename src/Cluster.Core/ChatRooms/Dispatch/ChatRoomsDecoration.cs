using ActorCluster.ChatRooms;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>Registers decorators of <see cref="IChatRooms"/>.</summary>
public static class ChatRoomsDecoration
{
    /// <summary>
    /// Puts a decorator around the <see cref="IChatRooms"/> that is registered so far. The last one added is called
    /// first.
    /// </summary>
    /// <typeparam name="TDecorator">
    /// Usually derived from <see cref="DelegatingChatRooms"/>. Its constructor takes an <see cref="IChatRooms"/>, and
    /// may take other services. It has the lifetime of what it decorates, which is a singleton by default.
    /// </typeparam>
    public static IServiceCollection DecorateChatRooms<TDecorator>(this IServiceCollection services)
        where TDecorator : class, IChatRooms
    {
        var inner = services
            .AddClusterServices()
            .Last(service => service.ServiceType == typeof(IChatRooms) && !service.IsKeyedService);
        var key = new object();
        services.Remove(inner);
        services.Add(WithKey(inner, key));
        services.Add(
            new ServiceDescriptor(
                typeof(IChatRooms),
                provider =>
                    ActivatorUtilities.CreateInstance<TDecorator>(
                        provider,
                        provider.GetRequiredKeyedService<IChatRooms>(key)
                    ),
                inner.Lifetime
            )
        );
        return services;
    }

    /// <summary>
    /// Re-registers the inner service under a key, so that the container still creates and disposes it.
    /// </summary>
    private static ServiceDescriptor WithKey(ServiceDescriptor service, object key) =>
        service switch
        {
            { ImplementationInstance: { } instance } => new(service.ServiceType, key, instance),
            { ImplementationFactory: { } create } => new(
                service.ServiceType,
                key,
                (provider, _) => create(provider),
                service.Lifetime
            ),
            _ => new(service.ServiceType, key, service.ImplementationType!, service.Lifetime),
        };
}

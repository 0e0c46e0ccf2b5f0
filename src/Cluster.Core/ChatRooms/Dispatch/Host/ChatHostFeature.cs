using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Presence;
using ActorCluster.Search;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<ChatHostFeature>]

namespace ActorCluster.Commands;

/// <summary>Provides the node's <see cref="ChatHost"/>, and the services through which applications call it.</summary>
internal sealed class ChatHostFeature(
    NodeState node,
    ClusterOptions options,
    EntityHost entities,
    RoomJournal journal,
    RoomKinds kinds
) : NodeFeature, IModule
{
    [Shared]
    public ChatHost Host { get; } = new(node, entities, journal) { Inbox = options.Inbox };

    [Shared]
    public RoomServices Rooms => new(entities.Limits, Host, Host.ActorSetup, kinds);

    [Shared]
    public IPresenceHost Presence => Host.Presence;

    [Shared]
    public MessageSearch Search => Host.Search;

    public static void AddServices(IServiceCollection services) =>
        services
            .AddSingleton<IChatHost>(provider => provider.GetRequiredService<ChatHostFeature>().Host)
            .AddSingleton(provider => provider.GetRequiredService<ChatHostFeature>().Host)
            .AddSingleton<IRoomHost>(provider => provider.GetRequiredService<ChatHostFeature>().Host)
            .AddSingleton(provider =>
                ActivatorUtilities.CreateInstance<MessageFilters>(
                    provider,
                    provider.GetRequiredService<ClusterOptions>().Limits.FilterTimeout
                )
            )
            .AddSingleton(provider =>
                ActivatorUtilities.CreateInstance<UserLookup>(
                    provider,
                    provider.GetRequiredService<ClusterOptions>().Limits.DirectoryTimeout
                )
            )
            .AddSingleton<IChatRooms, ChatRoomClient>()
            .AddSingleton<IConferences, ConferenceClient>()
            .AddSingleton<IPresence, PresenceClient>();
}

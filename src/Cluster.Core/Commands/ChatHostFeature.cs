using System.Collections.Immutable;
using ActorCluster.Chat;
using ActorCluster.Conferences;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Sharding;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Commands;

/// <summary>Connects this node's callers and transports to the regions. It is added after the features that start them.</summary>
internal sealed class ChatHostFeature(NodeState node, ChatHost host, ChatFeature chat, PresenceFeature presence, ConferencesFeature conferences)
    : NodeFeature
{
    private ImmutableArray<IChatFront> _transports = [];

    public ChatHost Host { get; } = host;

    public override void Configure(NodeContext context)
    {
        _transports = [.. context.Services.GetServices<IChatFront>()];
        if (!node.OwnsCluster && (chat.Plan ?? presence.Plan ?? conferences.Plan) is not null && context.Services.GetService<IChatHost>() is null)
            context.Log.Doubtful("IChatRooms, IPresence and IConferences cannot be injected on this node. Call services.AddClusterServices().");
        Host.WithoutHosts = room => (room is null ? presence : ConferenceKey.Is(room) ? conferences : (RegionFeature)chat).WithoutHosts;
    }

    public override void Joining(NodeContext context, MembershipAgent membership)
    {
        ClientSessions.Serve(context.System, node, _transports);
        membership.StoreLostCommits += Host.StoreWentBack;
    }

    public override Task StartRegionsAsync(NodeContext context)
    {
        Host.Start(context.System, chat.Region, presence.Region, conferences.Region);
        foreach (var feature in (RegionFeature[])[chat, presence, conferences])
            feature.RegionRestarted += () => Host.Reconnect(chat.Region, presence.Region, conferences.Region);
        return Task.CompletedTask;
    }

    public override Task StopServingAsync() => Task.WhenAll(_transports.Select(front => front.StopAsync(node.End?.Reason ?? "this node stops")));

    public override Task StoppedAsync() => Host.DisposeAsync().AsTask();
}

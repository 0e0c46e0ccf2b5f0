using System.Collections.Immutable;
using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Presence;
using ActorCluster.Sessions;
using ActorCluster.Settings;
using ActorCluster.Sharding;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<ClientsFeature>]

namespace ActorCluster.Commands;

/// <summary>
/// Connects this node's callers and transports to the shard regions.
/// </summary>
internal sealed class ClientsFeature(
    NodeState node,
    ClusterOptions options,
    ChatHost host,
    ChatFeature chat,
    PresenceFeature presence,
    ConferencesFeature conferences
) : NodeFeature, IModule
{
    /// <summary>
    /// Interrupts streamed messages that are no longer being written, but were never completed. It runs every 30 s.
    /// </summary>
    /// <value>Each node that hosts rooms</value>
    public const string StreamedMessagesTask = "streamed-messages";

    private static readonly TimeSpan s_flushTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_draftSweepInterval = TimeSpan.FromSeconds(30);

    private ImmutableArray<IClientTransport> _transports = [];

    private (RegionFeature Feature, EntityRegion Region)[] Regions =>
        [(chat, host.Rooms), (presence, host.Presence.Region), (conferences, host.Conferences)];

    public static void AddServices(IServiceCollection services) =>
        services.AddSingleton<IClientSessions>(provider => new ClientSessions(
            provider.GetRequiredService<NodeState>(),
            provider.GetRequiredService<ClusterOptions>().Limits.AskTimeout
        ));

    public override void Configure(NodeContext context)
    {
        _transports = [.. context.Services.GetServices<IClientTransport>()];
        // A feature has a plan if it is enabled, so this applies if any of chat, presence and conferences is.
        if (
            !node.OwnsCluster
            && (chat.Plan ?? presence.Plan ?? conferences.Plan) is not null
            && context.Services.GetService<IChatHost>() is null
        )
            context.Log.SettingWarning(
                "IChatRooms, IPresence and IConferences cannot be injected on this node. "
                    + "Call services.AddClusterServices()."
            );
        if (_transports.Length > 0 && options.Node is { Clients: "", DisableLan: false })
            AnnounceListenUrl(context.Services.GetService<IConfiguration>()?["urls"]);
        host.Presence.OtherNodes = OtherNodes;
        host.Presence.BatchRecipients = BatchRecipients;
        foreach (var (feature, region) in Regions)
        {
            region.NoHostsWarning = () => feature.NoHostsWarning;
            feature.RegionRestarted += () => region.Connect(feature.Region);
        }
    }

    public override void Joining(NodeContext context, MembershipAgent membership) =>
        ClientSessions.StartActors(context.System, node, _transports);

    public override Task StartRegionsAsync(NodeContext context)
    {
        host.Start(context.System, chat.Region, presence.Region, conferences.Region);
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (chat.Plan is not { } plan)
            return;
        // The second argument tells operators the consequence if the task fails.
        context.Run(
            new(StreamedMessagesTask, "Abandoned streamed messages stay open", s_draftSweepInterval, _ =>
                WakeRoomsWithDraftsAsync()
            )
            {
                ShouldRunHere = () => TaskPlacement.TakesItsShare(node, [plan.Role]),
                IsPaused = () => host.ActorSetup.Journal.IsUnavailable(),
                Clock = node.Clock,
            }
        );
    }

    public override async Task StopServingAsync()
    {
        await Task.WhenAll(_transports.Select(transport => transport.StopAsync(node.End?.Reason ?? "this node stops")))
            .ConfigureAwait(false);

        // A disconnected client does not resend its last read positions ("read marks"), so store them. The wait is
        // limited, because the node must be able to stop while the database hangs.
        await host.FlushReadMarksAsync()
            .WaitAsync(s_flushTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public override Task StoppedAsync()
    {
        host.Stop();
        return Task.CompletedTask;
    }

    /// <summary>Starts the actors of the rooms that have unfinished streamed messages (drafts).</summary>
    /// <remarks>
    /// A running room marks a message as interrupted when its writer is gone. If the room's node and the writer's node
    /// have both crashed, the room's actor is not running, and possibly no call arrives that would start it. The
    /// message would then stay open.
    /// </remarks>
    private async Task<NextStep> WakeRoomsWithDraftsAsync()
    {
        // No message has the sequence number 0, so the request only starts the room's actor.
        foreach (var room in await host.ActorSetup.Journal.Drafts.RoomsAsync().ConfigureAwait(false))
            host.AskForDraft(room, of: 0);
        return NextStep.AfterPeriod;
    }

    /// <summary>A node with a gateway and no client URL tells the other nodes its web server's address.</summary>
    private void AnnounceListenUrl(string? urls)
    {
        var linkHost = node.OwnsCluster && NodeLink.TryParse(options.Node.Link, out var link) ? link.Host : null;
        if (ListenUrl.Derive(urls, linkHost) is { Length: > 0 } url)
            node.Capabilities.Add(ChatNode.ListensAt + url);
    }

    private List<string> BatchRecipients() =>
        [.. node.NoticeRecipients.Where(member => member.Name != node.Name).Select(member => member.Address)];

    /// <summary>Returns the addresses of the other members that may have client connections.</summary>
    private List<string> OtherNodes() =>
        [
            .. node
                .NoticeRecipients.Where(member => member.Name != node.Name && member.Mode != NodeMode.BackEnd)
                .Select(member => member.Address),
        ];
}

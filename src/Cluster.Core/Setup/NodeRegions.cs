using ActorCluster.Chat;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Placement;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hosting;

/// <summary>The rooms, presence and conferences of a life of a node. <see cref="ClusterNode"/> calls its steps from the top down.</summary>
internal sealed class NodeRegions
{
    private readonly ClusterNode _node;
    private readonly RoomSettings _settings;
    private readonly PresenceStore _presence;
    private volatile MediaKeeper? _media;

    public NodeRegions(ClusterNode node)
    {
        (_node, Journal, _presence) = (node, new RoomJournal(node.Store, node.Options.Retention.JournalAge), new PresenceStore(node.Store));
        _settings = new RoomSettings
        {
            AskTimeout = node.Options.Limits.AskTimeout,
            PassivateAfter = node.Options.Limits.PassivateAfter,
            JournalAge = node.Options.Retention.JournalAge,
            JournalRows = node.Options.Retention.JournalRows,
        };
        Chat = new ChatHost(node, _settings, Journal) { Meters = node.Duties.Meters };
    }

    public bool HasChatRooms { get; set; }

    public bool HasConferences { get; set; }

    public bool HasPresence { get; set; }

    public RoomJournal Journal { get; }

    public ChatHost Chat { get; }

    /// <summary>Nobody can give a room such a name.</summary>
    private string OwnRoom => $"\u0001{_node.Options.Node.Name}";

    /// <summary>Spreads the shards of one region over the cluster.</summary>
    public PlacedShards NewPlacement(ShardHomes? homes = null) => new(() => _node.Life?.Roster ?? Roster.Empty, TimeProvider.System, homes);

    /// <summary>While the node joins.</summary>
    public Task RehearseAsync(ActorSystem system) => HasChatRooms ? RoomWarmUp.RunAsync(system, OwnRoom, Journal) : Task.CompletedTask;

    /// <summary>The node is a member.</summary>
    public async Task StartAsync(ActorSystem system, IDependencyResolver services)
    {
        var homes = new ShardHomes(_node.Store, _node.Duties.EventWriter);
        Chat.Start(
            system,
            HasChatRooms ? await ChatRoomRegion.StartAsync(system, _settings, Journal, NewPlacement(homes), Chat.Notice).ConfigureAwait(false) : null,
            HasPresence ? await PresenceRegion.StartAsync(system, _settings.Role, _presence, NewPlacement()).ConfigureAwait(false) : null,
            HasConferences ? await ConferenceRegion.StartAsync(system, _settings, Journal, NewPlacement(), Chat.Notice, Media()).ConfigureAwait(false) : null);

        // Null in a program without ClusterServices.
        ConferenceMedia? Media() => services.GetService<IMediaRooms>() is { } places ? new ConferenceMedia(places, life => _node.AddressOf(life) is not null) : null;
    }

    /// <summary>Files are looked after from now on; where this node has a media server, others reach it.</summary>
    public void Keep(ActorSystem system, IDependencyResolver services, NodeLife life)
    {
        if (HasChatRooms) Journal.Files.KeepTidy();
        if (!HasConferences || services.GetService<IMediaServer>() is not { } server || server is JanusMediaServer { IsOn: false }) return;
        if (services.GetService<IMediaRooms>() is not { } places) return;
        var log = services.GetService<ILoggerFactory>().CreateLogger<MediaKeeper>();
        var keeper = _media = new MediaKeeper(server, places, Chat, Chat.Tell, life.Self.Id, () => life.Roster.Find(life.Self.Id)?.FreeBy, log);
        system.ActorOf(Props.Create(() => new MediaKeeperActor(keeper)), MediaKeeperActor.Name);
        CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseServiceStop, "media-ends", async () =>
        {
            await keeper.DisposeAsync().ConfigureAwait(false);
            return Akka.Done.Instance;
        });
    }

    /// <summary>Applies <c>Retention:JournalAge</c> to the rooms that this node hosts. Together the members make about one pass an hour.</summary>
    public async Task ExpireAsync(NodeLife life, ILogger log, CancellationToken stop)
    {
        if (_settings.JournalAge == TimeSpan.Zero || !(HasChatRooms || HasConferences)) return;
        var soon = _node.Times.ExpiresAfter;
        var expiry = new RoomExpiry(JournalStore.Of(_node.System!), _settings.JournalAge, soon, TimeProvider.System);
        for (var pause = soon; ;)
        {
            await Task.Delay(pause, stop).ConfigureAwait(false);
            pause = soon;
            if (Journal.IsAway()) continue;
            try
            {
                var pass = await expiry.PassAsync(room => ConferenceKey.Is(room) ? (HasConferences ? new Conference() : null) : HasChatRooms ? new ChatRoom(room) : null, stop).ConfigureAwait(false);
                if (pass.Rooms > 0) log.Expired(pass.Events, pass.Rooms);
                while (pass.Rooms > 0 && await Journal.Files.TidyAsync().ConfigureAwait(false) == FileStore.OverdueMax) stop.ThrowIfCancellationRequested();
                if (!pass.IsUnfinished) pause = TimeSpan.FromHours(Math.Max(1, life.Roster.In.Count()));
            }
            catch (Exception cause) when (cause is HostException || StoreErrors.IsOfTheStore(cause))
            {
                // The node reports that the database fails; the next pass goes on where this one stopped.
            }
        }
    }

    /// <exception cref="HostException">One does not answer.</exception>
    public async Task CallEachAsync()
    {
        if (HasChatRooms) await Chat.StandingAsync(OwnRoom, "").ConfigureAwait(false);
        if (HasPresence) await Chat.PresenceOfAsync([_node.Options.Node.Name]).ConfigureAwait(false);
        if (HasConferences) await Chat.StandingAsync(ConferenceKey.Of(_node.Options.Node.Name), "").ConfigureAwait(false);
    }

    /// <summary>Its media rooms go elsewhere.</summary>
    public Task StopServingAsync() => _media?.LeaveAsync() ?? Task.CompletedTask;

    /// <summary>The life has ended.</summary>
    public void End() => Journal.Dispose();
}

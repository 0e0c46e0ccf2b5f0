using ActorCluster.Chat;
using ActorCluster.Rooms;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.Conferences;

/// <summary>The conferences of a cluster, as sharded actors. What they cost is beside them, in the media servers, so these are spread like any others.</summary>
internal static class ConferenceRegion
{
    /// <summary>Name of the entity type.</summary>
    public const string TypeName = "conference";

    /// <summary>Nodes must agree on it, for as long as a cluster lives.</summary>
    public const int Shards = 64;

    /// <inheritdoc cref="ChatRoomRegion.StartAsync" />
    public static Task<IActorRef> StartAsync(
        ActorSystem system, RoomSettings settings, RoomJournal journal, IShardAllocationStrategy? placement = null, Action<string>? notice = null, ConferenceMedia? media = null, TimeProvider? time = null)
    {
        var retention = new RoomRetention(settings.JournalAge, settings.JournalRows);
        return ShardRegions.StartAsync(
            system,
            TypeName,
            room => Props.Create<ConferenceActor>(room, journal, retention, time ?? TimeProvider.System, notice ?? (static _ => { }), media),
            HashCodeMessageExtractor.Create(Shards, message => (message as IRoomMessage)?.Room),
            settings.Role,
            settings.PassivateAfter,
            StopRoom.Instance,
            placement);
    }
}

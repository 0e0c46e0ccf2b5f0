using ActorCluster.Persistence;
using Item = ActorCluster.Entities.Proto.EntityBatch.Types.Item;

namespace ActorCluster.Entities;

/// <summary>
/// Converts the messages between nodes and entities to and from those of <c>links.proto</c>. They are never stored.
/// </summary>
/// <param name="contents">Converts the parts that depend on the kind of entity.</param>
internal sealed class LinkWire(LinkContents contents)
{
    public IReadOnlyList<WireType> Types =>
        [
            WireType.Of<EntityCallBundle, Proto.CallBundle>("room.calls.v1", Proto.CallBundle.Parser, ToWire, From),
            WireType.Of<EntitySubscribe, Proto.EntitySubscribe>(
                "room.listen.v1",
                Proto.EntitySubscribe.Parser,
                ToWire,
                From
            ),
            WireType.Of<EntitySubscribed, Proto.EntitySubscribed>(
                "room.listening.v1",
                Proto.EntitySubscribed.Parser,
                ToWire,
                From
            ),
            WireType.Of<CallReplies, Proto.CallReplies>("room.answers.v1", Proto.CallReplies.Parser, ToWire, From),
            WireType.Of<EntityEvents, Proto.EntityEvents>("room.news.v1", Proto.EntityEvents.Parser, ToWire, From),
            WireType.Of<EntityBatch, Proto.EntityBatch>("room.mail.v1", Proto.EntityBatch.Parser, ToWire, From),
            WireType.Of<LocateEntity, Proto.EntityKey>(
                "room.locate.v1",
                Proto.EntityKey.Parser,
                locate => new() { Key = locate.Key },
                wire => new(wire.Key)
            ),
            WireType.Of<EntityLocated, Proto.EntityKey>(
                "room.here.v1",
                Proto.EntityKey.Parser,
                located => new() { Key = located.Key },
                wire => new(wire.Key)
            ),
        ];

    private Proto.EntityBatch ToWire(EntityBatch batch)
    {
        var wire = new Proto.EntityBatch { Number = batch.Number, Items = { Capacity = batch.Items.Count } };
        foreach (var item in batch.Items)
        {
            wire.Items.Add(
                item switch
                {
                    EntityEvents events => new Item
                    {
                        Events = (Proto.EntityEvents)(events.Encoded ??= ToWire(events)),
                    },
                    CallReplies replies => new() { Replies = ToWire(replies) },
                    EntityCall call => new() { Call = contents.Write(call) },
                    JsonQuery query => new() { EntityQuery = JsonWire.ToWire(query) },
                    EntityCallBundle calls => new() { Calls = ToWire(calls) },
                    EntitySubscribe subscribe => new() { Subscribe = ToWire(subscribe) },
                    EntitySubscribed subscribed => new() { Subscribed = ToWire(subscribed) },
                    LocateEntity locate => new() { Locate = locate.Key },
                    SubscriptionEnded ended => new() { SubscriptionEnded = ended.Key },
                    _ => contents.WriteOther(item),
                }
            );
        }

        return wire;
    }

    /// <summary>Skips items of a newer release, which would also be dropped if they arrived alone.</summary>
    private EntityBatch From(Proto.EntityBatch wire)
    {
        var items = new List<IWire>(wire.Items.Count);
        foreach (var item in wire.Items)
        {
            try
            {
                if (From(item) is { } known)
                    items.Add(known);
            }
            catch (InvalidDataException)
            {
                // A skipped call is retried by its caller. Skipped events leave a gap that the subscriber fills from
                // the journal, and that read reports the error.
            }
        }
        return new EntityBatch(wire.Number, items);
    }

    private IWire? From(Item item) =>
        item switch
        {
            { Events: { } events } => From(events),
            { Replies: { } replies } => From(replies),
            { HasCall: true } => contents.ReadCall(item.Call),
            { EntityQuery: { } query } => JsonWire.From(query),
            { Calls: { } calls } => From(calls),
            { Subscribe: { } subscribe } => From(subscribe),
            { Subscribed: { } subscribed } => From(subscribed),
            { HasSubscriptionEnded: true } => new SubscriptionEnded(item.SubscriptionEnded),
            { HasLocate: true } => new LocateEntity(item.Locate),
            _ => contents.ReadOther(item),
        };

    private Proto.CallBundle ToWire(EntityCallBundle bundle) =>
        new() { Calls = { bundle.Calls.Select(contents.Write) } };

    private EntityCallBundle From(Proto.CallBundle wire) => new([.. wire.Calls.Select(contents.ReadCall)]);

    private static Proto.EntitySubscribe ToWire(EntitySubscribe subscribe) =>
        new()
        {
            Key = subscribe.Key,
            Stop = subscribe.Stop,
            UsersRemovedOnDisconnect = { subscribe.UsersRemovedOnDisconnect },
            UsersKeptPresent = { subscribe.UsersKeptPresent },
        };

    private static EntitySubscribe From(Proto.EntitySubscribe wire) =>
        new(wire.Key, wire.Stop)
        {
            UsersRemovedOnDisconnect = wire.UsersRemovedOnDisconnect,
            UsersKeptPresent = wire.UsersKeptPresent,
        };

    private static Proto.EntitySubscribed ToWire(EntitySubscribed subscribed) =>
        new()
        {
            Key = subscribed.Key,
            Head = subscribed.Head,
            Members = subscribed.Count,
        };

    private static EntitySubscribed From(Proto.EntitySubscribed wire) => new(wire.Key, wire.Head, wire.Members);

    private Proto.CallReplies ToWire(CallReplies replies)
    {
        var wire = new Proto.CallReplies { Items = { Capacity = replies.Items.Count } };
        for (var i = 0; i < replies.Items.Count; i++)
            wire.Items.Add(contents.Write(replies.Items[i]));
        return wire;
    }

    private CallReplies From(Proto.CallReplies wire)
    {
        var items = new CallReply[wire.Items.Count];
        for (var i = 0; i < items.Length; i++)
            items[i] = contents.ReadReply(wire.Items[i]);
        return new CallReplies(items);
    }

    private Proto.EntityEvents ToWire(EntityEvents events)
    {
        var wire = new Proto.EntityEvents
        {
            Key = events.Key,
            First = events.Items[0].Seq,
            Items = { Capacity = events.Items.Count },
        };
        for (var i = 0; i < events.Items.Count; i++)
            wire.Items.Add(contents.Write(events.Items[i]));
        return wire;
    }

    private EntityEvents From(Proto.EntityEvents wire)
    {
        var items = new EntityItem[wire.Items.Count];
        for (var i = 0; i < items.Length; i++)
            items[i] = contents.ReadEvent(wire.Items[i], wire.First + i);
        return new EntityEvents(wire.Key, items);
    }
}

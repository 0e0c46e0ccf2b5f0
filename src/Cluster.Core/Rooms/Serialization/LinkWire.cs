using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;

namespace ActorCluster.Rooms;

/// <summary>
/// Converts the messages between nodes and entities to and from those of <c>rooms.proto</c>. They are never stored.
/// </summary>
/// <remarks>
/// This class serves all entities, not only rooms. It is in the layer of rooms because the stable format
/// has fields for rooms in the messages that all entities share.
/// </remarks>
internal static class LinkWire
{
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<RoomCall, Wire.RoomCall>("room.call.v1", Wire.RoomCall.Parser, ToWire, From),
        WireType.Of<EntityCallBundle, Wire.RoomCallBundle>("room.calls.v1", Wire.RoomCallBundle.Parser, ToWire, From),
        WireType.Of<RoomQuery, Wire.RoomQuery>("room.question.v1", Wire.RoomQuery.Parser, ToWire, From),
        WireType.Of<EntitySubscribe, Wire.EntitySubscribe>("room.listen.v1", Wire.EntitySubscribe.Parser, ToWire, From),
        WireType.Of<RoomTyping, Wire.RoomTyping>("room.typing.v1", Wire.RoomTyping.Parser, ToWire, From),
        WireType.Of<RoomReceipt, Wire.RoomReceipt>("room.receipt.v1", Wire.RoomReceipt.Parser, ToWire, From),
        WireType.Of<DraftChanged, Wire.RoomDraft>("room.draft.v1", Wire.RoomDraft.Parser, ToWire, From),
        WireType.Of<DraftWanted, Wire.RoomDraft>(
            "room.draft-wanted.v1",
            Wire.RoomDraft.Parser,
            wanted => new() { Room = wanted.Key, MessageSeq = wanted.MessageSeq },
            wire => new(wire.Room, wire.MessageSeq)
        ),
        WireType.Of<EntitySubscribed, Wire.EntitySubscribed>(
            "room.listening.v1",
            Wire.EntitySubscribed.Parser,
            ToWire,
            From
        ),
        WireType.Of<CallReplies, Wire.CallReplies>("room.answers.v1", Wire.CallReplies.Parser, ToWire, From),
        WireType.Of<EntityEvents, Wire.EntityEvents>("room.news.v1", Wire.EntityEvents.Parser, ToWire, From),
        WireType.Of<EntityBatch, Wire.EntityBatch>("room.mail.v1", Wire.EntityBatch.Parser, ToWire, From),
        WireType.Of<LocateEntity, Wire.EntityKey>(
            "room.locate.v1",
            Wire.EntityKey.Parser,
            locate => new() { Room = locate.Key },
            wire => new(wire.Room)
        ),
        WireType.Of<EntityLocated, Wire.EntityKey>(
            "room.here.v1",
            Wire.EntityKey.Parser,
            located => new() { Room = located.Key },
            wire => new(wire.Room)
        ),
    ];

    private static Wire.EntityBatch ToWire(EntityBatch batch)
    {
        var wire = new Wire.EntityBatch { Number = batch.Number, Items = { Capacity = batch.Items.Count } };
        foreach (var item in batch.Items)
        {
            wire.Items.Add(
                item switch
                {
                    EntityEvents events => new Wire.EntityBatch.Types.Item
                    {
                        Events = (Wire.EntityEvents)(events.Encoded ??= ToWire(events)),
                    },
                    CallReplies replies => new() { Replies = ToWire(replies) },
                    EntityCall call => new() { Call = CallToWire(call) },
                    JsonQuery query => new() { EntityQuery = JsonWire.ToWire(query) },
                    EntityCallBundle calls => new() { Calls = ToWire(calls) },
                    RoomQuery roomQuery => new() { RoomQuery = ToWire(roomQuery) },
                    EntitySubscribe subscribe => new() { Subscribe = ToWire(subscribe) },
                    EntitySubscribed subscribed => new() { Subscribed = ToWire(subscribed) },
                    RoomTyping typing => new() { Typing = ToWire(typing) },
                    RoomReceipt receipt => new() { Receipt = ToWire(receipt) },
                    DraftChanged draft => new() { Draft = ToWire(draft) },
                    LocateEntity locate => new() { Locate = locate.Key },
                    _ => new() { SubscriptionEnded = ((SubscriptionEnded)item).Key },
                }
            );
        }
        return wire;
    }

    /// <summary>Skips items of a newer release, which would also be dropped if they arrived alone.</summary>
    private static EntityBatch From(Wire.EntityBatch wire)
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

    private static IWire? From(Wire.EntityBatch.Types.Item item) =>
        item switch
        {
            { Events: { } events } => From(events),
            { Replies: { } replies } => From(replies),
            { Call: { } call } => CallFrom(call),
            { EntityQuery: { } query } => JsonWire.From(query),
            { Calls: { } calls } => From(calls),
            { RoomQuery: { } roomQuery } => From(roomQuery),
            { Subscribe: { } subscribe } => From(subscribe),
            { Subscribed: { } subscribed } => From(subscribed),
            { Typing: { } typing } => From(typing),
            { Receipt: { } receipt } => From(receipt),
            { Draft: { } draft } => From(draft),
            { HasSubscriptionEnded: true } => new SubscriptionEnded(item.SubscriptionEnded),
            { HasLocate: true } => new LocateEntity(item.Locate),
            _ => null,
        };

    private static Wire.RoomCallBundle ToWire(EntityCallBundle bundle) =>
        new() { Calls = { bundle.Calls.Select(CallToWire) } };

    private static EntityCallBundle From(Wire.RoomCallBundle wire) => new([.. wire.Calls.Select(CallFrom)]);

    private static Wire.RoomCall CallToWire(EntityCall call) =>
        call is JsonCall json ? new() { Entity = JsonWire.ToWire(json) } : ToWire((RoomCall)call);

    private static EntityCall CallFrom(Wire.RoomCall wire) =>
        wire.Entity is { } json ? JsonWire.From(json) : From(wire);

    private static Wire.RoomQuery ToWire(RoomQuery roomQuery)
    {
        var wire = new Wire.RoomQuery
        {
            Room = roomQuery.Key,
            Number = roomQuery.Number,
            User = roomQuery.User,
            WithState = roomQuery.WithState,
        };
        wire.OmitsOtherUsers = roomQuery.Part.IsOwn;
        if (roomQuery.Part.After is { } after)
            wire.After = after;
        return wire;
    }

    private static RoomQuery From(Wire.RoomQuery wire) =>
        new(wire.Room, wire.Number, wire.User, wire.WithState)
        {
            Part = new StatePart(wire.OmitsOtherUsers, wire.HasAfter ? wire.After : null),
        };

    private static Wire.EntitySubscribe ToWire(EntitySubscribe subscribe) =>
        new()
        {
            Room = subscribe.Key,
            Stop = subscribe.Stop,
            UsersRemovedOnDisconnect = { subscribe.UsersRemovedOnDisconnect },
            UsersKeptPresent = { subscribe.UsersKeptPresent },
        };

    private static EntitySubscribe From(Wire.EntitySubscribe wire) =>
        new(wire.Room, wire.Stop)
        {
            UsersRemovedOnDisconnect = wire.UsersRemovedOnDisconnect,
            UsersKeptPresent = wire.UsersKeptPresent,
        };

    private static Wire.RoomTyping ToWire(RoomTyping typing) => new() { Room = typing.Key, User = typing.User };

    private static RoomTyping From(Wire.RoomTyping wire) => new(wire.Room, wire.User);

    private static Wire.RoomReceipt ToWire(RoomReceipt receipt) =>
        new()
        {
            Room = receipt.Key,
            User = receipt.User,
            Read = receipt.Read,
        };

    private static RoomReceipt From(Wire.RoomReceipt wire) => new(wire.Room, wire.User, wire.Read);

    private static Wire.RoomDraft ToWire(DraftChanged draft) =>
        new()
        {
            Room = draft.Key,
            MessageSeq = draft.MessageSeq,
            Head = draft.Head,
            Version = draft.Piece.Version,
            Keep = draft.Piece.Keep,
            Text = draft.Piece.Text,
            Reminder = draft.IsReminder,
        };

    private static DraftChanged From(Wire.RoomDraft wire) =>
        new(wire.Room, wire.MessageSeq, wire.Head, new Piece(wire.Version, wire.Keep, wire.Text))
        {
            IsReminder = wire.Reminder,
        };

    private static Wire.EntitySubscribed ToWire(EntitySubscribed subscribed) =>
        new()
        {
            Room = subscribed.Key,
            Head = subscribed.Head,
            Members = subscribed.Count,
        };

    private static EntitySubscribed From(Wire.EntitySubscribed wire) => new(wire.Room, wire.Head, wire.Members);

    private static Wire.CallReplies ToWire(CallReplies replies)
    {
        var wire = new Wire.CallReplies { Items = { Capacity = replies.Items.Count } };
        for (var i = 0; i < replies.Items.Count; i++)
            wire.Items.Add(ToWire(replies.Items[i]));
        return wire;
    }

    private static CallReplies From(Wire.CallReplies wire)
    {
        var items = new CallReply[wire.Items.Count];
        for (var i = 0; i < items.Length; i++)
            items[i] = From(wire.Items[i]);
        return new CallReplies(items);
    }

    private static Wire.RoomCall ToWire(RoomCall call)
    {
        var codec = RoomCodecs.All.Of(call.Command);
        var wire = codec.Write(call.Command);
        wire.Kind = codec.Kind;
        wire.Room = call.Key;
        wire.Number = call.Number;
        wire.User = call.Command.User;
        wire.Admin = call.Command.IsAdmin;
        wire.ClientHigh = ClientWire.High(call.Id.Client);
        wire.ClientLow = ClientWire.Low(call.Id.Client);
        wire.ClientSeq = call.Id.Sequence;
        wire.After = call.After;
        wire.Trace = call.Trace;
        wire.Fingerprint = call.Command.FingerprintAsSent;
        wire.SeenSeq = call.Command.Seen;
        wire.SeenAt = call.Command.SeenAt;
        wire.HasKey = call.Command.HasIdempotencyKey;
        return wire;
    }

    private static RoomCall From(Wire.RoomCall wire)
    {
        var command = RoomCodecs.All.OfCommand(wire.Kind).Read(wire);
        var id = new CommandId(ClientWire.Client(wire.ClientHigh, wire.ClientLow), wire.ClientSeq);
        if (wire.Admin || wire.Fingerprint != 0)
            command = command with
            {
                IsAdmin = wire.Admin,
                FingerprintAsSent = wire.Fingerprint,
                HasIdempotencyKey = wire.HasKey,
            };
        if (wire.SeenSeq != 0 || wire.SeenAt != 0)
            command = command with { Seen = wire.SeenSeq, SeenAt = wire.SeenAt };
        return new RoomCall(wire.Room, wire.Number, command, id, wire.After) { Trace = wire.Trace };
    }

    private static Wire.CallReplies.Types.Item ToWire(CallReply callReply) =>
        callReply switch
        {
            { Result: RoomReply reply } => ToWire(callReply.Number, reply),
            { Result: MembershipStatus status } => ToWire(callReply.Number, status),
            { Result: JsonResult json } => new() { Number = callReply.Number, Entity = JsonWire.ToWire(json) },
            _ => new()
            {
                Number = callReply.Number,
                Failure = (int)callReply.Failure!.Kind + 1, // 0 means no failure.
                Text = callReply.Failure.Text,
            },
        };

    private static Wire.CallReplies.Types.Item ToWire(long number, MembershipStatus status)
    {
        var wire = new Wire.CallReplies.Types.Item
        {
            Number = number,
            IsQueryReply = true,
            Seq = status.JoinedSeq,
            Head = status.Head,
            Members = status.Members,
            ReadsFrom = status.ReadsFrom == 1 ? 0 : status.ReadsFrom,
            Closed = status.IsClosed,
            DeletedSeq = status.DeletedSeq,
            HeadAt = status.HeadAt,
            ReadsAfterEnd = status.ReadsAfterEnd,
        };
        var state = RoomWire.ToWire(status.State);
        if (state is { Manifest: RoomWire.UnnamedState })
            wire.Conference = state.Content;
        else
            wire.State = state;
        return wire;
    }

    private static Wire.CallReplies.Types.Item ToWire(long number, RoomReply reply)
    {
        var wire = new Wire.CallReplies.Types.Item
        {
            Number = number,
            Rejection = (int)reply.Refusal,
            Seq = reply.Seq,
            Members = reply.Members,
        };
        wire.Head = reply.Head == reply.Seq ? 0 : reply.Head;
        wire.ReadsFrom = reply.ReadsFrom;
        wire.Remark = (int)reply.Remark;
        if (reply.Starts is { } starts)
            wire.StartsUnixMs = starts.ToUnixTimeMilliseconds();
        if (reply.Since != reply.Seq)
            wire.Since = reply.Since;
        return wire;
    }

    private static CallReply From(Wire.CallReplies.Types.Item wire)
    {
        if (wire.Failure > 0)
            return CallReply.Failed(wire.Number, new EntityFailure((CallFailure)(wire.Failure - 1), wire.Text));
        if (wire.Entity is { } json)
            return new CallReply(wire.Number, JsonWire.From(json));
        return wire.IsQueryReply
            ? new CallReply(wire.Number, StatusFrom(wire))
            : new CallReply(wire.Number, ReplyFrom(wire));
    }

    private static MembershipStatus StatusFrom(Wire.CallReplies.Types.Item wire) =>
        new(
            wire.Seq,
            wire.Head,
            wire.Members,
            RoomWire.StateFrom(wire.State, wire.HasConference ? wire.Conference : null)
        )
        {
            ReadsFrom = wire.ReadsFrom == 0 ? 1 : wire.ReadsFrom,
            IsClosed = wire.Closed,
            DeletedSeq = wire.DeletedSeq,
            HeadAt = wire.HeadAt,
            ReadsAfterEnd = wire.ReadsAfterEnd,
        };

    private static RoomReply ReplyFrom(Wire.CallReplies.Types.Item wire) =>
        new((RoomRefusal)wire.Rejection, wire.Seq, wire.Members)
        {
            Head = wire.Head == 0 ? wire.Seq : wire.Head,
            Since = wire.HasSince ? wire.Since : wire.Seq,
            ReadsFrom = wire.ReadsFrom,
            Remark = (ReplyRemark)wire.Remark,
            Starts = wire.HasStartsUnixMs ? DateTimeOffset.FromUnixTimeMilliseconds(wire.StartsUnixMs) : null,
        };

    private static Wire.EntityEvents ToWire(EntityEvents events)
    {
        var wire = new Wire.EntityEvents
        {
            Room = events.Key,
            First = events.Items[0].Seq,
            Items = { Capacity = events.Items.Count },
        };
        for (var i = 0; i < events.Items.Count; i++)
            wire.Items.Add(ToWire(events.Items[i]));
        return wire;
    }

    private static Wire.EntityEvents.Types.Item ToWire(EntityItem item) =>
        item is RoomItem { Event: var roomEvent, MembersAfter: var members }
            ? new()
            {
                Manifest = RoomWire.ManifestOf(roomEvent),
                Event = RoomWire.ToWire(roomEvent, item.AtUnixMs, members),
            }
            : new() { Entity = JsonWire.ToWire((JsonItem)item) };

    private static EntityEvents From(Wire.EntityEvents wire)
    {
        var items = new EntityItem[wire.Items.Count];
        for (var i = 0; i < items.Length; i++)
            items[i] = From(wire.Items[i], wire.First + i);
        return new EntityEvents(wire.Room, items);
    }

    private static EntityItem From(Wire.EntityEvents.Types.Item wire, long seq) =>
        wire.Entity is { } json ? JsonWire.From(json, seq) : RoomWire.From(wire.Manifest, wire.Event).ToItem(seq);
}

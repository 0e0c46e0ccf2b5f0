using ActorCluster.Entities;
using ActorCluster.Persistence;
using Google.Protobuf;
using Item = ActorCluster.Entities.Proto.EntityBatch.Types.Item;

namespace ActorCluster.ChatRooms;

/// <summary>Converts the calls, replies, events and signals of rooms to and from those of <c>rooms.proto</c>.</summary>
internal sealed class RoomLinkContents : LinkContents
{
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<RoomCall, Wire.RoomCall>("room.call.v1", Wire.RoomCall.Parser, ToWire, From),
        WireType.Of<RoomQuery, Wire.RoomQuery>("room.question.v1", Wire.RoomQuery.Parser, ToWire, From),
        WireType.Of<RoomTyping, Wire.RoomTyping>("room.typing.v1", Wire.RoomTyping.Parser, ToWire, From),
        WireType.Of<RoomReceipt, Wire.RoomReceipt>("room.receipt.v1", Wire.RoomReceipt.Parser, ToWire, From),
        WireType.Of<DraftChanged, Wire.RoomDraft>("room.draft.v1", Wire.RoomDraft.Parser, ToWire, From),
        WireType.Of<DraftWanted, Wire.RoomDraft>(
            "room.draft-wanted.v1",
            Wire.RoomDraft.Parser,
            wanted => new() { Room = wanted.Key, MessageSeq = wanted.MessageSeq },
            wire => new(wire.Room, wire.MessageSeq)
        ),
        .. new LinkWire(new RoomLinkContents()).Types,
    ];

    public override ByteString Write(EntityCall call) =>
        call is RoomCall room ? ToWire(room).ToByteString() : base.Write(call);

    public override EntityCall ReadCall(ByteString bytes) =>
        Wire.RoomCall.Parser.ParseFrom(bytes) switch
        {
            { Entity: { } json } => JsonWire.From(json),
            var wire => From(wire),
        };

    public override ByteString Write(CallReply reply) =>
        reply.Result switch
        {
            RoomReply result => ToWire(reply.Number, result).ToByteString(),
            MembershipStatus status => ToWire(reply.Number, status).ToByteString(),
            _ => base.Write(reply),
        };

    public override CallReply ReadReply(ByteString bytes) =>
        Wire.CallReply.Parser.ParseFrom(bytes) switch
        {
            { Failure: > 0 } => base.ReadReply(bytes),
            { Entity: { } json } wire => new(wire.Number, JsonWire.From(json)),
            { IsQueryReply: true } wire => new(wire.Number, StatusFrom(wire)),
            var wire => new(wire.Number, ReplyFrom(wire)),
        };

    public override ByteString Write(EntityItem item) =>
        item is RoomItem { Event: var happened, MembersAfter: var members }
            ? new Wire.EventItem
            {
                Manifest = RoomWire.ManifestOf(happened),
                Event = RoomWire.ToWire(happened, item.AtUnixMs, members),
            }.ToByteString()
            : base.Write(item);

    public override EntityItem ReadEvent(ByteString bytes, long seq) =>
        Wire.EventItem.Parser.ParseFrom(bytes) switch
        {
            { Entity: { } json } => JsonWire.From(json, seq),
            var wire => RoomWire.From(wire.Manifest, wire.Event).ToItem(seq),
        };

    public override Item WriteOther(IWire message) =>
        message switch
        {
            RoomQuery query => new() { RoomQuery = ToWire(query).ToByteString() },
            RoomTyping typing => new() { Typing = ToWire(typing).ToByteString() },
            RoomReceipt receipt => new() { Receipt = ToWire(receipt).ToByteString() },
            _ => new() { Draft = ToWire((DraftChanged)message).ToByteString() },
        };

    public override IWire? ReadOther(Item item) =>
        item switch
        {
            { HasRoomQuery: true } => From(Wire.RoomQuery.Parser.ParseFrom(item.RoomQuery)),
            { HasTyping: true } => From(Wire.RoomTyping.Parser.ParseFrom(item.Typing)),
            { HasReceipt: true } => From(Wire.RoomReceipt.Parser.ParseFrom(item.Receipt)),
            { HasDraft: true } => From(Wire.RoomDraft.Parser.ParseFrom(item.Draft)),
            _ => null,
        };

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

    private static Wire.CallReply ToWire(long number, MembershipStatus status)
    {
        var wire = new Wire.CallReply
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

    private static Wire.CallReply ToWire(long number, RoomReply reply)
    {
        var wire = new Wire.CallReply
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

    private static MembershipStatus StatusFrom(Wire.CallReply wire) =>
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

    private static RoomReply ReplyFrom(Wire.CallReply wire) =>
        new((RoomRefusal)wire.Rejection, wire.Seq, wire.Members)
        {
            Head = wire.Head == 0 ? wire.Seq : wire.Head,
            Since = wire.HasSince ? wire.Since : wire.Seq,
            ReadsFrom = wire.ReadsFrom,
            Remark = (ReplyRemark)wire.Remark,
            Starts = wire.HasStartsUnixMs ? DateTimeOffset.FromUnixTimeMilliseconds(wire.StartsUnixMs) : null,
        };
}

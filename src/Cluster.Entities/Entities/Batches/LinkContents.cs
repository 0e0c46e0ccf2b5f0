using ActorCluster.Persistence;
using Google.Protobuf;
using Item = ActorCluster.Entities.Proto.EntityBatch.Types.Item;

namespace ActorCluster.Entities;

/// <summary>
/// Converts the calls, replies and events inside the messages of <see cref="LinkWire"/>. This class knows those of the
/// application's entities, and ActorCluster.Core derives one that also knows those of rooms.
/// </summary>
/// <remarks>A read throws <see cref="InvalidDataException"/> for what this node does not know.</remarks>
internal class LinkContents
{
    public virtual ByteString Write(EntityCall call) =>
        new Proto.CallContent { Entity = JsonWire.ToWire((JsonCall)call) }.ToByteString();

    public virtual EntityCall ReadCall(ByteString bytes) =>
        JsonWire.From(Proto.CallContent.Parser.ParseFrom(bytes).Entity ?? throw Unknown());

    public virtual ByteString Write(CallReply reply) =>
        new Proto.ReplyContent
        {
            Number = reply.Number,
            Entity = reply.Result is JsonResult json ? JsonWire.ToWire(json) : null,
            Failure = (int?)reply.Failure?.Kind + 1 ?? 0,
            Text = reply.Failure?.Text ?? "",
        }.ToByteString();

    public virtual CallReply ReadReply(ByteString bytes) =>
        Proto.ReplyContent.Parser.ParseFrom(bytes) switch
        {
            { Failure: > 0 } wire => CallReply.Failed(wire.Number, new((CallFailure)(wire.Failure - 1), wire.Text)),
            var wire => new(wire.Number, JsonWire.From(wire.Entity ?? throw Unknown())),
        };

    public virtual ByteString Write(EntityItem item) =>
        new Proto.EventContent { Entity = JsonWire.ToWire((JsonItem)item) }.ToByteString();

    public virtual EntityItem ReadEvent(ByteString bytes, long seq) =>
        JsonWire.From(Proto.EventContent.Parser.ParseFrom(bytes).Entity ?? throw Unknown(), seq);

    /// <summary>Converts a message of a batch that only a derived class knows.</summary>
    public virtual Item WriteOther(IWire message) => throw Unknown();

    /// <summary>Returns null for an item that this node does not know.</summary>
    public virtual IWire? ReadOther(Item item) => null;

    private static InvalidDataException Unknown() => new("This message needs the package ActorCluster.Core.");
}

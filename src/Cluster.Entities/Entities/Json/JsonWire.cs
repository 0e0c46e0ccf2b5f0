using ActorCluster.Persistence;
using Google.Protobuf;
using Google.Protobuf.Collections;

namespace ActorCluster.Entities;

/// <summary>
/// Converts the messages and snapshots of the application's entities to and from those of <c>entities.proto</c>.
/// </summary>
internal static class JsonWire
{
    public static IReadOnlyList<WireType> Types { get; } =
    [
        new(
            typeof(JsonEvent),
            [JsonRow.Manifest],
            _ => JsonRow.Manifest,
            stored => JsonRow.Write((JsonEvent)stored),
            JsonRow.Read
        ),
        WireType.Of<JsonSnapshot, Proto.Snapshot>(
            JournalSchema.EntitySnapshotManifest,
            Proto.Snapshot.Parser,
            ToWire,
            From
        ),
        WireType.Of<JsonCall, Proto.Call>("entity.call.v1", Proto.Call.Parser, ToWire, From),
        WireType.Of<JsonQuery, Proto.Query>("entity.query.v1", Proto.Query.Parser, ToWire, From),
    ];

    public static Proto.Call ToWire(JsonCall call)
    {
        var wire = new Proto.Call
        {
            Key = call.Key,
            Number = call.Number,
            ClientHigh = ClientWire.High(call.Id.Client),
            ClientLow = ClientWire.Low(call.Id.Client),
            ClientSeq = call.Id.Sequence,
            Name = call.Claim is null ? call.Command.Name : "",
            ClaimedName = call.Claim is null ? "" : call.Command.Name,
            Claim = ToWire(call.Claim),
            Command = Wrap(call.Command.Json),
            Trace = call.Trace,
            Notes = { NotesOf(call.Command) },
            PrivateId = call.HasPrivateId,
            SentFingerprint = call.SentFingerprint,
        };
        if (call.User is not null)
            wire.User = call.User;
        return wire;
    }

    public static JsonCall From(Proto.Call wire)
    {
        var id = new CommandId(ClientWire.Client(wire.ClientHigh, wire.ClientLow), wire.ClientSeq);
        var command = From(wire.Claim is null ? wire.Name : wire.ClaimedName, wire.Command, wire.Notes);
        return new JsonCall(wire.Key, wire.Number, id, command, wire.HasUser ? wire.User : null)
        {
            Trace = wire.Trace,
            HasPrivateId = wire.PrivateId,
            SentFingerprint = wire.SentFingerprint,
            Effect = From(wire.Claim),
        };
    }

    public static Proto.Claim? ToWire(EffectClaim? claim) =>
        claim is null
            ? null
            : new()
            {
                Lane = claim.Lane,
                Number = claim.Number,
                Id = Wrap(claim.Id.ToByteArray()),
                WantsOutcome = claim.WantsOutcome,
                Chain = claim.Chain.Id,
                ChainLength = claim.Chain.Length,
            };

    public static EffectClaim? From(Proto.Claim? wire) =>
        wire is null
            ? null
            : new(wire.Lane, wire.Number, new Guid(wire.Id.Span), wire.WantsOutcome, new(wire.Chain, wire.ChainLength));

    /// <summary>Returns null for a snapshot that cannot be read, whose events are then replayed instead.</summary>
    public static JsonSnapshot? TryReadSnapshot(string manifest, byte[] bytes)
    {
        try
        {
            return manifest == JournalSchema.EntitySnapshotManifest
                ? From(Proto.Snapshot.Parser.ParseFrom(bytes))
                : null;
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }

    public static Proto.Query ToWire(JsonQuery query) =>
        new()
        {
            Key = query.Key,
            Number = query.Number,
            WithState = query.WithState,
        };

    public static JsonQuery From(Proto.Query wire) => new(wire.Key, wire.Number, wire.WithState);

    public static Proto.Result ToWire(JsonResult result)
    {
        var wire = new Proto.Result
        {
            Seq = result.Seq,
            HeadAt = result.HeadAt,
            TimerDue = result.TimerDue,
            Deleted = result.IsDeleted,
            Settled = result.IsSettled,
        };
        if (result.Rejection is not null)
            wire.Rejection = result.Rejection;
        if (result.Error is not null)
            wire.Error = result.Error;
        if (result.State is not null)
            wire.State = Wrap(result.State);
        return wire;
    }

    public static JsonResult From(Proto.Result wire) =>
        new(wire.Seq)
        {
            Rejection = wire.HasRejection ? wire.Rejection : null,
            Error = wire.HasError ? wire.Error : null,
            State = wire.HasState ? wire.State.ToByteArray() : null,
            HeadAt = wire.HeadAt,
            TimerDue = wire.TimerDue,
            IsDeleted = wire.Deleted,
            IsSettled = wire.Settled,
        };

    public static Proto.Item ToWire(JsonItem item)
    {
        var wire = new Proto.Item
        {
            Name = item.Content.Name,
            Event = Wrap(item.Content.Json),
            Notes = { NotesOf(item.Content) },
            AtUnixMs = item.AtUnixMs,
        };
        if (item.User is not null)
            wire.User = item.User;
        return wire;
    }

    public static JsonItem From(Proto.Item wire, long seq) =>
        new(seq, wire.AtUnixMs, From(wire.Name, wire.Event, wire.Notes), wire.HasUser ? wire.User : null);

    private static IEnumerable<string> NotesOf(NamedJson content) =>
        content.Notes?.SelectMany(note => new[] { note.Key, note.Value }) ?? [];

    private static NamedJson From(string name, ByteString json, RepeatedField<string> notes) =>
        new(name, json.ToByteArray())
        {
            Notes =
                notes.Count == 0
                    ? null
                    : notes.Chunk(2).DistinctBy(note => note[0]).ToDictionary(note => note[0], note => note[^1]),
        };

    private static Proto.Snapshot ToWire(JsonSnapshot snapshot) =>
        new()
        {
            Version = snapshot.Version,
            State = Wrap(snapshot.State),
            TimerFired = snapshot.TimerFired,
            TimerRejected = snapshot.TimerRejected,
            Clients = { snapshot.Clients.Select(ClientWire.ToWire) },
        };

    private static JsonSnapshot From(Proto.Snapshot wire) =>
        new(wire.Version, wire.State.ToByteArray(), wire.TimerFired, [.. wire.Clients.Select(ClientWire.From)])
        {
            TimerRejected = wire.TimerRejected,
        };

    /// <summary>Wraps the bytes without copying them, which is safe because they are never modified.</summary>
    private static ByteString Wrap(byte[] json) => UnsafeByteOperations.UnsafeWrap(json);
}

using System.Collections.Frozen;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using Google.Protobuf;

namespace ActorCluster.ChatRooms;

/// <summary>Converts the stored events and snapshots of rooms to and from the messages of <c>rooms.proto</c>.</summary>
internal static class RoomWire
{
    // The manifests under which events and snapshots are stored. They are named here because SQL queries use them.
    public const string Message = "room.message.v1";
    public const string Edited = "room.edited.v1";
    public const string Deleted = "room.deleted.v1";
    public const string Reacted = "room.reacted.v1";
    public const string Joined = "room.joined.v1";
    public const string Snapshot = "room.snapshot.v1";

    /// <summary>
    /// The manifest of a conference's state. That state is written without a manifest, to the field <c>conference</c>
    /// of a snapshot or reply, because stored snapshots have it there.
    /// </summary>
    public const string UnnamedState = "";

    /// <summary>All types of rooms, for <see cref="WireSerializer"/>.</summary>
    public static IReadOnlyList<WireType> Types { get; } =
    [
        new(
            typeof(StoredEvent),
            [.. RoomCodecs.All.EventManifests],
            stored => ManifestOf(((StoredEvent)stored).Event),
            stored => ToWire((StoredEvent)stored).ToByteArray(),
            (manifest, bytes) => new EventRow(manifest, bytes).Decode()
        ),
        WireType.Of<RoomSnapshot, Wire.RoomSnapshot>(Snapshot, Wire.RoomSnapshot.Parser, ToWire, From),
        .. RoomLinkContents.Types,
    ];

    private static readonly FrozenDictionary<Type, WireType> s_byType = Types.ToFrozenDictionary(type => type.Type);

    /// <summary>Decodes a row of the snapshot table.</summary>
    /// <exception cref="InvalidDataException">A newer release wrote it.</exception>
    public static RoomSnapshot ReadSnapshot(string manifest, byte[] bytes) =>
        manifest == Snapshot
            ? From(Wire.RoomSnapshot.Parser.ParseFrom(bytes))
            : throw new InvalidDataException(
                $"This release does not know the room snapshot format '{manifest}'; update this node."
            );

    /// <summary>Serializes an event or a snapshot into the columns of its row.</summary>
    public static (int Serializer, string Manifest, byte[] Bytes) Serialize(IWire value)
    {
        var type = s_byType[value.GetType()];
        return (WireSerializer.Number, type.ManifestOf(value), type.Write(value));
    }

    public static string ManifestOf(RoomEvent roomEvent) => RoomCodecs.All.Of(roomEvent).Manifest;

    public static StoredEvent From(string manifest, Wire.RoomEvent wire) =>
        new(
            RoomCodecs.All.OfEvent(manifest).Read(wire),
            wire.AtUnixMs,
            new CommandId(ClientWire.Client(wire.ClientHigh, wire.ClientLow), wire.ClientSeq),
            wire.HasMembers ? wire.Members : null
        )
        {
            Messages = wire.HasMessages ? wire.Messages : null,
            Fingerprint = wire.Fingerprint,
            Import = wire.ImportSource == 0 ? null : new(wire.ImportSource, wire.ImportId),
        };

    private static Wire.RoomEvent ToWire(StoredEvent stored)
    {
        var wire = ToWire(stored.Event, stored.AtUnixMs, stored.Members);
        wire.ClientHigh = ClientWire.High(stored.Command.Client);
        wire.ClientLow = ClientWire.Low(stored.Command.Client);
        wire.ClientSeq = stored.Command.Sequence;
        wire.Fingerprint = stored.Fingerprint;
        wire.ImportSource = stored.Import?.Source ?? 0;
        wire.ImportId = stored.Import?.Id ?? 0;
        if (stored.Messages is { } messages)
            wire.Messages = messages;
        if (stored.Event is not EditedEvent)
            return wire;
        // An edit's text and data are stored only in the message's own row, so that the next change removes them.
        wire.ClearText();
        wire.Data = "";
        return wire;
    }

    public static Wire.RoomEvent ToWire(RoomEvent roomEvent, long atUnixMs, int? members)
    {
        var wire = RoomCodecs.All.Of(roomEvent).Write(roomEvent);
        wire.User = roomEvent.User;
        wire.AtUnixMs = atUnixMs;
        if (members is { } known)
            wire.Members = known;
        return wire;
    }

    public static Wire.NamedState? ToWire(IRoomState? state) =>
        state is not null && RoomCodecs.All.Of(state) is var codec
            ? new Wire.NamedState { Manifest = codec.Manifest, Content = codec.Write(state) }
            : null;

    public static IRoomState? StateFrom(Wire.NamedState? named, ByteString? unnamed) =>
        named is not null ? RoomCodecs.All.OfState(named.Manifest).Read(named.Content)
        : unnamed is not null ? RoomCodecs.All.OfState(UnnamedState).Read(unnamed)
        : null;

    private static Wire.RoomSnapshot ToWire(RoomSnapshot snapshot)
    {
        var wire = new Wire.RoomSnapshot { CreatedBy = snapshot.CreatedBy ?? "" };
        var state = ToWire(snapshot.State);
        if (state is { Manifest: UnnamedState })
            wire.Conference = state.Content;
        else
            wire.State = state;
        wire.Messages = snapshot.Messages;
        wire.CreatedAt = snapshot.CreatedAt;
        if (snapshot.Metadata is var metadata && metadata != ChatRoomMetadata.None)
        {
            wire.Metadata = new()
            {
                Owned = metadata.IsOwned,
                Closed = metadata.IsClosed,
                Banned = { metadata.Banned },
                Invited = { metadata.Invited },
                InvitedBy = { metadata.InvitedBy },
                FormerGuests = { metadata.FormerGuests },
                LastOwner = metadata.LastOwner,
                DeletedSeq = metadata.DeletedSeq,
                SharesHistory = metadata.SharesHistory,
                Blockers = { metadata.Blockers },
            };
            foreach (var (user, first) in metadata.FirstReadable)
                wire.Metadata.FirstReadable.Add(user, first);
            foreach (var (seq, user) in metadata.OpenMessages)
                wire.Metadata.OpenMessages.Add(seq, user);
        }
        foreach (var (user, seq, role) in snapshot.Members)
            wire.Members.Add(
                new Wire.RoomSnapshot.Types.Member
                {
                    User = user,
                    JoinedSeq = seq,
                    Role = role - RoomRole.Member,
                }
            );
        wire.Clients.Add(snapshot.Clients.Select(ClientWire.ToWire));
        return wire;
    }

    private static RoomSnapshot From(Wire.RoomSnapshot wire) =>
        new(
            wire.CreatedBy.Length > 0 ? wire.CreatedBy : null,
            [.. wire.Members.Select(m => new RoomMember(m.User, m.JoinedSeq, RoomRole.Member + m.Role))],
            [.. wire.Clients.Select(ClientWire.From)],
            StateFrom(wire.State, wire.HasConference ? wire.Conference : null)
        )
        {
            Messages = wire.Messages,
            CreatedAt = wire.CreatedAt,
            Metadata = wire.Metadata is { } metadata ? From(metadata) : ChatRoomMetadata.None,
        };

    private static ChatRoomMetadata From(Wire.RoomSnapshot.Types.ChatRoomMetadata wire) =>
        new(wire.Owned, wire.Closed, [.. wire.Banned], [.. wire.Invited])
        {
            InvitedBy = [.. wire.InvitedBy],
            FormerGuests = [.. wire.FormerGuests],
            LastOwner = wire.LastOwner,
            DeletedSeq = wire.DeletedSeq,
            SharesHistory = wire.SharesHistory,
            Blockers = [.. wire.Blockers],
            FirstReadable = [.. wire.FirstReadable.Select(first => (first.Key, first.Value))],
            OpenMessages = [.. wire.OpenMessages.Select(open => (open.Key, open.Value))],
        };
}

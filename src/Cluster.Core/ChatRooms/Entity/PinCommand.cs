using System.Collections.Immutable;
using Google.Protobuf;

[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.PinCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>
/// Pins a message or, with <c>IsOff</c>, unpins it. Moderators and owners may do so, and in a direct conversation both
/// users.
/// </summary>
internal sealed record PinCommand(string User, long MessageSeq, bool IsOff = false) : ChangeCommand(User, MessageSeq)
{
    public override uint ContentFingerprint => ComputeFingerprint(IsOff ? "unpin" : "pin", number: MessageSeq);

    /// <summary>An expired message cannot be unpinned, so it gives up its pin to a new one.</summary>
    public override bool NeedsFirstKept => !IsOff;

    /// <summary>Decides on the command, given that the message exists and the user may read it.</summary>
    public RoomDecision Decide(RoomKind kind, RoomRole role, PinnedMessages pinned)
    {
        if (role < RoomRole.Moderator && kind != RoomKind.Direct && !IsAdmin)
            return RoomRefusal.NotAllowed;
        if (pinned.Seqs.Contains(MessageSeq) != IsOff)
            return default;
        var change = new PinnedEvent(User, MessageSeq, IsOff);
        if (IsOff || pinned.Seqs.Length < PinnedMessages.Max)
            return change;
        var oldest = pinned.Seqs.Min();
        return oldest < FirstKept
            ? new RoomDecision(change) { First = new PinnedEvent("", oldest, IsOff: true) }
            : RoomRefusal.TooManyPins;
    }
}

/// <summary>The user pinned a message, or unpinned it.</summary>
internal sealed record PinnedEvent(string User, long MessageSeq, bool IsOff) : RoomEvent(User)
{
    public override string Kind => "pinned";

    public override EventFacts Describe() => new(RoomEntryKind.Pinned) { MessageSeq = MessageSeq, IsOff = IsOff };
}

/// <summary>The sequence numbers of a room's pinned messages, in the order in which they were pinned.</summary>
internal sealed record PinnedMessages(ImmutableArray<long> Seqs) : IRoomState
{
    /// <summary>The maximum number of pins. In stored events, a further one may replace the oldest.</summary>
    public const int Max = 50;

    public static readonly PinnedMessages None = new([]);

    public PinnedMessages After(RoomEvent roomEvent) =>
        roomEvent switch
        {
            PinnedEvent { IsOff: false } pinned => new([.. Seqs.TakeLast(Max - 1), pinned.MessageSeq]),
            PinnedEvent unpinned => new(Seqs.Remove(unpinned.MessageSeq)),
            DeletedEvent deleted when Seqs.Contains(deleted.MessageSeq) => new(Seqs.Remove(deleted.MessageSeq)),
            _ => this,
        };
}

internal sealed class PinCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<PinCommand>(
            10,
            "Pin",
            pin => new() { TargetSeq = pin.MessageSeq, Off = pin.IsOff },
            wire => new(wire.User, wire.TargetSeq, wire.Off)
        );
        codecs.Look<PinnedEvent>(webhook: "message.pinned", archive: "pinned", read: (user, facts) =>
            facts.MessageSeq == 0 ? null : new(user, facts.MessageSeq, facts.IsOff)
        );
        codecs.Event<PinnedEvent>(
            "room.pinned.v1",
            pinned => new() { TargetSeq = pinned.MessageSeq, Off = pinned.IsOff },
            wire => new(wire.User, wire.TargetSeq, wire.Off)
        );
        codecs.State("room.pins.v1", Write, Read);
    }

    /// <summary>Writes one varint for each pin.</summary>
    private static ByteString Write(PinnedMessages pinned)
    {
        using var bytes = new MemoryStream();
        using var output = new CodedOutputStream(bytes);
        foreach (var seq in pinned.Seqs)
            output.WriteInt64(seq);
        output.Flush();
        return ByteString.CopyFrom(bytes.ToArray());
    }

    private static PinnedMessages Read(ByteString bytes)
    {
        using var input = new CodedInputStream(bytes.ToByteArray());
        var seqs = ImmutableArray.CreateBuilder<long>();
        while (!input.IsAtEnd)
            seqs.Add(input.ReadInt64());
        return new PinnedMessages(seqs.ToImmutable());
    }
}

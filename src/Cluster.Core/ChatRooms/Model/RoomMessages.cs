using ActorCluster.Common;
using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>A call that carries a command to a room. Its result is a <see cref="RoomReply"/>.</summary>
internal sealed record RoomCall(string Key, long Number, RoomCommand Command, CommandId Id, long After)
    : EntityCall(Key, Number, Id, After)
{
    public override string Method => $"room/{RoomCodecs.All.Of(Command).Name}";

    public override int Size =>
        FrameBudget.OfText(Key.Length + Command.User.Length + Command.TextLength + Trace.Length) + (Claim?.Size ?? 0);

    public override EffectClaim? Claim => (Command as SayCommand)?.Claim;

    public override void RecordInMetrics(object result, Meters meters)
    {
        if (Command is SayCommand && result is RoomReply { Refusal: RoomRefusal.None })
            meters.MessageStored();
    }
}

/// <summary>Asks for a user's <see cref="MembershipStatus"/>.</summary>
internal sealed record RoomQuery(string Key, long Number, string User, bool WithState = false)
    : EntityRequest(Key, Number)
{
    public StatePart Part { get; init; }
}

/// <summary>The signal that a member is typing.</summary>
internal sealed record RoomTyping(string Key, string User) : IEntitySignal;

/// <summary>The signal that a member has read up to an event.</summary>
internal sealed record RoomReceipt(string Key, string User, long Read) : IEntitySignal;

using ActorCluster.ChatRooms;
using ActorCluster.Membership;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Carries any <see cref="RoomCommand"/> to its room. What the room rejects is in the reply.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="Command">What is asked.</param>
/// <param name="Id">The idempotency key.</param>
/// <param name="After">As in <see cref="IRoomHost.ExecuteAsync"/>.</param>
internal sealed record RoomRequest(string Room, RoomCommand Command, CommandId Id, long After = IRoomHost.Unordered) : Request<RoomReply>(Room)
{
    /// <summary>The code of a command that not all members know yet.</summary>
    public const string NotSupported = "NotSupported";

    /// <summary>A longer text might not fit into a frame between nodes, and no room takes it.</summary>
    private const int CharactersSentMax = 32_000;

    public override CommandIntent? Intent => Command.Intent;

    public override bool IsRateLimited => Intent == CommandIntent.Speak;

    public override Rejection? Validate(Caller caller) => Command.Validate(RoomKey.KindOf(Room!));

    public override async Task<Result<RoomReply>> HandleAsync(RequestContext context)
    {
        var needed = Command.Capability ?? RoomCodecs.All.Of(Command).Capability;
        if (needed is not null && UnlessAllHave(needed, context.Host) is { } unknown) return unknown;
        if (context.Caller.IsTrusted && Command.TextLength > CharactersSentMax) return Result.Of(new RoomReply(RoomRefusal.TextTooLong, 0, 0));

        var command = context.Caller.IsAdmin ? Command with { IsAdmin = true } : Command;
        return Result.Of(await context.Host.ExecuteAsync(Room!, command, Id, After).ConfigureAwait(false));
    }

    private static Rejection? UnlessAllHave(string capability, IRoomHost host) =>
        host.State == HostState.NotServing
            ? new Rejection(nameof(HostFailure.Unavailable), "This node is not ready; ask again.") { RetryAfterMs = 500 }
        : host.MemberWithout(capability) is { } older
            ? new Rejection(NotSupported, $"Node {older} runs an older release that does not know this command. It works once all nodes are updated.")
        : null;
}

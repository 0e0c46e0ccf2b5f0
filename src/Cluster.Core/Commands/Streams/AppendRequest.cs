using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>A client's piece of its open message. It is stored before it is answered, and may be repeated.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="Of">The message's sequence number.</param>
/// <param name="Number">Of the piece, from 1.</param>
/// <param name="Text">What is added.</param>
/// <param name="IsLast">The message is complete with it.</param>
internal sealed record AppendRequest(string Room, long Of, long Number, string Text, bool IsLast)
    : Request<Nothing>(Room)
{
    private const int PiecesMax = 100_000;

    public override RoomEffects Effects => RoomEffects.Speak;

    public override RateCost Cost => RateCost.Change;

    public override Rejection? Validate(Caller caller) =>
        Number is < 1 or > PiecesMax ? Rejection.OutOfRange("piece", $"append needs a piece of 1 to {PiecesMax}.")
        : Text.Length > ChatRoom.TextCharactersMax ? Rejections.Of(RoomRefusal.TextTooLong, Room!)
        : Rejection.UnlessText(Text, "text");

    public override async Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        if (RoomRequest.UnlessAllHave(StreamCodec.Capability, context.Host) is { } unknown)
            return unknown;
        var (piece, rejection) = await FilteredAsync(context).ConfigureAwait(false);
        if (rejection is not null)
            return rejection;

        var user = context.Caller.User;
        var reply = await ExecuteAsync(context, new AppendCommand(user, Of, piece) { IsStored = true })
            .ConfigureAwait(false);
        if (IsLast && reply.Refusal is RoomRefusal.None or RoomRefusal.NotOpen)
            reply = await ExecuteAsync(
                    context,
                    new EndStreamCommand(user, Of, StreamState.Complete) { Version = Number }
                )
                .ConfigureAwait(false);
        return reply.Refusal == RoomRefusal.None ? Result.Of(default(Nothing)) : Rejections.Of(reply, Room!);
    }

    private Task<RoomReply> ExecuteAsync(RequestContext context, RoomCommand command) =>
        context.Host.ExecuteAsync(Room!, command, new CommandIds().Next(), IRoomHost.Unordered);

    /// <summary>Filters see the stored text with the piece. A piece that they have not seen in its place goes on without its text.</summary>
    private async Task<Result<Piece>> FilteredAsync(RequestContext context)
    {
        var piece = new Piece(Number, Piece.KeepAll, Text);
        if (context.Filters is not { } filters || Text.Length == 0)
            return Result.Of(piece);
        if (await context.Host.Store.DraftAsync(Room!, Of, context.Caller.User).ConfigureAwait(false) is not { } stored)
            return Rejections.DatabaseUnavailable();
        if (stored is not [var draft] || draft.Version >= Number)
            return Result.Of(piece with { Text = "" });
        if (draft.With(piece) is not { } grown)
            return Rejections.Of(RoomRefusal.WrongPiece, Room!);

        var message = new OutgoingMessage(Room!, context.Caller.User, grown.Text) { EditOf = Of, IsPartial = true };
        var (passed, rejection) = await filters.CheckChangeAsync(message, context).ConfigureAwait(false);
        return rejection is null ? Result.Of(Piece.Between(draft.Text, passed.Text, Number)) : rejection;
    }
}

using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// Appends a client's piece of text to its open streamed message. The piece is stored before the reply, and a retry is
/// safe.
/// </summary>
/// <remarks>
/// Another text under a used number is rejected with <c>WrongPiece</c>. The room checks this for the newest 128 pieces
/// since it last moved, and only by the text's length once the message has ended. Filters see a client's empty opening,
/// so a client should open with its first words if a filter rejects blank messages.
/// </remarks>
/// <param name="Room">The room's key.</param>
/// <param name="MessageSeq">The message's sequence number.</param>
/// <param name="Number">The piece's number, counted from 1.</param>
/// <param name="Text">The text to append.</param>
/// <param name="IsLast">Whether this piece completes the message.</param>
internal sealed record AppendRequest(string Room, long MessageSeq, long Number, string Text, bool IsLast)
    : Request<Nothing>(Room)
{
    private const int PiecesMax = 100_000;

    public override RoomEffects Effects => RoomEffects.Speak;

    public override RateCost Cost => RateCost.Change;

    public override Rejection? Validate(Caller caller)
    {
        if (Number is < 1 or > PiecesMax)
            return Rejection.OutOfRange("piece", $"Appending needs a piece number of 1 to {PiecesMax}.");
        if (Text.Length > ChatRoom.TextCharactersMax)
            return Rejections.Of(RoomRefusal.TextTooLong, Room!);
        return Rejection.ValidateText(Text, "text");
    }

    public override async Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        var (piece, rejection) = await FilterAsync(context).ConfigureAwait(false);
        if (rejection is not null)
            return rejection;

        var user = context.Caller.User;
        var append = new AppendCommand(user, MessageSeq, piece)
        {
            WaitsUntilStored = true,
            FingerprintAsSent = new AppendCommand(user, MessageSeq, piece with { Text = Text }).ContentFingerprint,
        };
        var reply = await ExecuteAsync(context, append, new CommandIds().Next()).ConfigureAwait(false);

        // NotOpen may mean that an earlier attempt has completed the message. The room then knows the end's id.
        if (IsLast && reply.Refusal is RoomRefusal.None or RoomRefusal.NotOpen)
        {
            var end = new EndStreamCommand(user, MessageSeq, StreamState.Complete) { Version = Number };
            reply = await ExecuteAsync(context, end, EndIdOf(user)).ConfigureAwait(false);
            if (reply is { Refusal: RoomRefusal.None, Seq: 0 })
                return Rejections.Of(RoomRefusal.NotOpen, Room!);
        }
        return reply.Refusal == RoomRefusal.None ? Result.Of(default(Nothing)) : Rejections.Of(reply, Room!);
    }

    /// <summary>The id outlasts the message's deletion, so it depends only on the length of the text.</summary>
    private CommandId EndIdOf(string user) =>
        CommandIds.Of(
            SHA256.HashData(
                Encoding.UTF8.GetBytes(FormattableString.Invariant($"\nend {MessageSeq} {Number} {Text.Length} {user}"))
            )
        );

    private Task<RoomReply> ExecuteAsync(RequestContext context, RoomCommand command, CommandId id) =>
        context.Host.ExecuteAsync(Room!, command, id, IRoomHost.Unordered);

    /// <summary>
    /// Runs the filters on the message's stored text (its draft) plus this piece. If there is no draft, or this piece
    /// is a retry that the draft already includes, the filters cannot be run on it. The piece is then sent without its
    /// text, so that no unfiltered text reaches the room.
    /// </summary>
    private async Task<Result<Piece>> FilterAsync(RequestContext context)
    {
        var piece = new Piece(Number, Piece.KeepAll, Text);
        if (context.Filters is not { } filters || Text.Length == 0)
            return Result.Of(piece);
        if (
            await context.Host.Store.DraftAsync(Room!, MessageSeq, context.Caller.User).ConfigureAwait(false)
            is not { } zeroOrOneDraft
        )
            return Rejections.DatabaseUnavailable();
        if (zeroOrOneDraft is not [var draft] || draft.Version >= Number)
            return Result.Of(piece with { Text = "" });
        if (draft.With(piece) is not { } grown)
            return Rejections.Of(RoomRefusal.WrongPiece, Room!);

        var message = new OutgoingMessage(Room!, context.Caller.User, grown.Text)
        {
            EditOf = MessageSeq,
            IsPartial = true,
        };
        var (passed, rejection) = await filters.CheckChangeAsync(message, context).ConfigureAwait(false);
        return rejection is null ? Result.Of(Piece.Between(draft.Text, passed.Text, Number)) : rejection;
    }
}

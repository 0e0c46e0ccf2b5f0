using ActorCluster.ChatRooms;
using ActorCluster.Common;

namespace ActorCluster.Commands;

/// <summary>
/// Checks whether the caller may upload a file to a room. Returns the file's name as it will be stored.
/// </summary>
/// <param name="Room">The room's key.</param>
/// <param name="Name">The file's name as the caller gave it.</param>
/// <param name="Bytes">The file's size.</param>
/// <param name="BytesMax">The largest size that this node accepts.</param>
internal sealed record UploadRequest(string Room, string Name, long Bytes, long BytesMax) : Request<string>(Room)
{
    public override RoomEffects Effects => RoomEffects.Speak;

    public override Rejection? Validate(Caller caller)
    {
        if (FileName.Sanitize(Name) is null)
            return Rejection.Invalid(
                "name",
                $"A file needs a name of 1 to {FileName.CharactersMax} visible characters, without a path."
            );
        if (Bytes <= 0)
            return new Rejection("FileEmpty", "The file is empty, so there is nothing to send.");
        if (Bytes > BytesMax)
            return new Rejection(
                "FileTooLarge",
                $"A file has at most {ByteSize.Describe(BytesMax)} ({BytesMax} bytes), and this one has {Bytes} bytes."
            );
        return null;
    }

    public override async Task<Result<string>> HandleAsync(RequestContext context)
    {
        var membership = await context.Host.MembershipAsync(Room!, context.Caller.User).ConfigureAwait(false);
        if (!RoomAccess.MayUpload(Room!, context.Caller.User, membership))
            return Rejections.Of(RoomRefusal.NotInRoom, Room!);
        if (membership.IsClosed)
            return Rejections.Of(RoomRefusal.Closed, Room!);
        return Result.Of(FileName.Sanitize(Name)!);
    }
}

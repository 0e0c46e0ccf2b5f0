using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Asks whether the caller may upload a file to a room. Returns the file's name as it will be stored.</summary>
internal sealed record UploadRequest(string Room, string Name, long Bytes, long BytesMax) : Request<string>(Room)
{
    public override RoomEffects Effects => RoomEffects.Speak;

    public override Rejection? Validate(Caller caller) =>
        FileName.Of(Name) is null
            ? Rejection.Invalid(
                "name",
                $"attach needs a name of 1 to {FileName.CharactersMax} characters that can be seen, without a path."
            )
        : Bytes <= 0 ? new Rejection("FileEmpty", "The file is empty, so there is nothing to send.")
        : Bytes > BytesMax
            ? new Rejection(
                "FileTooLarge",
                $"A file has at most {ByteSize.Describe(BytesMax)} ({BytesMax} bytes), and this one {Bytes}."
            )
        : null;

    public override async Task<Result<string>> HandleAsync(RequestContext context)
    {
        var standing = await context.Host.MembershipAsync(Room!, context.Caller.User).ConfigureAwait(false);
        return !RoomAccess.MayUpload(Room!, context.Caller.User, standing) ? Rejections.Of(RoomRefusal.NotInRoom, Room!)
            : standing.IsClosed ? Rejections.Of(RoomRefusal.Closed, Room!)
            : Result.Of(FileName.Of(Name)!);
    }
}

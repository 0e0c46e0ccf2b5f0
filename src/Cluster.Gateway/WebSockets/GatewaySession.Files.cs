using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Addresses under which files are brought and fetched.</summary>
internal sealed partial class GatewaySession
{
    private async Task AttachAsync(ClientFrame.Command command)
    {
        if (_gateway.Files is not { } files)
        {
            AnswerRead(ServerFrames.Error(command.Id, "BadCommand", "This server keeps no files.", retry: false));
            return;
        }
        var key = KeyOf(command.Room!)!;
        if (_gateway.Policy is { } policy && await policy.WhyNotAsync(Credentials.Principal, RoomWish.Speak, key).ConfigureAwait(false) is { } why)
        {
            AnswerRead(ServerFrames.Error(command.Id, nameof(RoomRefusal.NotAllowed), why, retry: false));
            return;
        }
        var standing = await _host.StandingAsync(key, User).ConfigureAwait(false);
        var refusal = standing.JoinedSeq == 0 ? RoomRefusal.NotInRoom : standing.IsClosed ? RoomRefusal.Closed : RoomRefusal.None;
        AnswerRead(refusal == RoomRefusal.None
            ? AddressOf(command, files, new FilePass(User, key, FileName.Of(command.Fields.Name)!, command.Fields.Bytes))
            : ServerFrames.Error(command.Id, refusal.ToString(), Explain(refusal, command.Room!), retry: false));
    }

    private async Task FileAsync(ClientFrame.Command command)
    {
        var key = KeyOf(command.Room!)!;
        AnswerRead(_gateway.Files is { } files && await files.FindAsync(User, key, command.Fields.File).ConfigureAwait(false) is { } file
            ? AddressOf(command, files, new FilePass(User, key, file.Id))
            : ServerFrames.Error(command.Id, nameof(RoomRefusal.NoSuchFile), Explain(RoomRefusal.NoSuchFile, command.Room!), retry: false));
    }

    private byte[] AddressOf(ClientFrame.Command command, FileDesk files, FilePass pass) => ServerFrames.Ok(command.Id, w => w.WriteString("url", _filesAt + files.Issue(pass)));

    private static (string Code, string Message)? WhyNotFiles(ClientFrame.Command command) => command.Name switch
    {
        "say" => command.Fields.Files is var files && (files.Count > RoomFile.PerMessageMax || !files.All(RoomFile.IsId) || files.Distinct(StringComparer.Ordinal).Count() < files.Count)
            ? ("BadCommand", $"say: files has the ids of {RoomFile.PerMessageMax} files at most, none twice.") : null,
        "attach" when FileName.Of(command.Fields.Name) is null => ("BadCommand", $"attach needs a name of 1 to {FileName.CharactersMax} characters that can be seen, without a path."),
        "attach" when command.Fields.Bytes == 0 => ("FileEmpty", "attach: the file is empty, or bytes is missing; there is nothing to send."),
        "attach" when command.Fields.Bytes > RoomFile.BytesMax => ("FileTooLarge", $"A file has at most {RoomFile.BytesMax / 1024 / 1024} MB ({RoomFile.BytesMax} bytes), and this one {command.Fields.Bytes}."),
        _ => null,
    };
}

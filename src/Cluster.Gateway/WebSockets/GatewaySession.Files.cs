using ActorCluster.ChatRooms;
using ActorCluster.Commands;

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
        var (name, rejection) = await _gateway.Dispatcher.DispatchAsync(_caller, new UploadRequest(key, command.Fields.Name, command.Fields.Bytes))
            .ConfigureAwait(false);
        AnswerRead(rejection is null
            ? AddressOf(command, files, new FilePass(User, key, name, command.Fields.Bytes))
            : ServerFrames.Error(command.Id, rejection));
    }

    private async Task FileAsync(ClientFrame.Command command)
    {
        var key = KeyOf(command.Room!)!;
        AnswerRead(_gateway.Files is { } files && await files.FindAsync(User, key, command.Fields.File).ConfigureAwait(false) is { } file
            ? AddressOf(command, files, new FilePass(User, key, file.Id))
            : ServerFrames.Error(command.Id, nameof(RoomRefusal.NoSuchFile), Rejections.Explain(RoomRefusal.NoSuchFile, command.Room!), retry: false));
    }

    private byte[] AddressOf(ClientFrame.Command command, FileDesk files, FilePass pass) =>
        ServerFrames.Ok(command.Id, w => w.WriteString("url", _filesAt + files.Issue(pass)));
}

using System.Security.Cryptography;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Uploads and downloads whole files for code in this process. Thread-safe.</summary>
internal sealed class FileCalls(IRoomFiles files)
{
    /// <exception cref="HostException">The database is unavailable. What was written is removed after a day.</exception>
    public async Task<MessageFile> UploadAsync(string room, string user, string name, ReadOnlyMemory<byte> content, CancellationToken cancel)
    {
        var type = FileType.Of(content.Span[..Math.Min(content.Length, RoomFile.PieceBytes)]);
        var file = new RoomFile(RandomNumberGenerator.GetHexString(32, lowercase: true), name, type, content.Length);
        if (!await files.BeginAsync(file, room, user).ConfigureAwait(false))
            throw new HostException(HostFailure.Busy, $"{user} has uploaded too many files that no message names; they are removed after a day.");
        for (var piece = 0; !content.IsEmpty; piece++)
        {
            cancel.ThrowIfCancellationRequested();
            var length = Math.Min(content.Length, RoomFile.PieceBytes);
            await files.WriteAsync(file.Id, piece, content[..length].ToArray()).ConfigureAwait(false);
            content = content[length..];
        }
        await files.FinishAsync(file.Id).ConfigureAwait(false);
        return MessageFile.Of(file);
    }

    /// <summary>Null if no message of the room has that file.</summary>
    /// <exception cref="HostException">The database is unavailable.</exception>
    public async Task<byte[]?> DownloadAsync(string room, string id, CancellationToken cancel)
    {
        if (!RoomFile.IsId(id) || await files.FindAsync(room, id).ConfigureAwait(false) is not var (file, _)) return null;
        var content = new byte[file.Bytes];
        for (var piece = 0; (long)piece * RoomFile.PieceBytes < content.Length; piece++)
        {
            cancel.ThrowIfCancellationRequested();
            if (await files.ReadAsync(id, piece).ConfigureAwait(false) is not { } bytes) return null;
            bytes.CopyTo(content, piece * RoomFile.PieceBytes);
        }
        return content;
    }
}

using System.Security.Cryptography;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.ChatRooms;

/// <summary>An authorized upload of a file, over any transport.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="User">The uploader, who alone may attach the file to a message.</param>
/// <param name="Name">The name, sanitized by <see cref="FileName"/>.</param>
/// <param name="Bytes">The announced length.</param>
internal sealed record FileUpload(string Room, string User, string Name, long Bytes)
{
    /// <summary>Stores the content as it arrives. An incomplete file is removed.</summary>
    /// <returns>The file; null if the user has too many files that are not attached to a message.</returns>
    /// <exception cref="UploadException">The content has a different length, or the upload was interrupted.</exception>
    /// <exception cref="CallFailedException">The database or the file store has failed.</exception>
    public async Task<RoomFile?> StoreAsync(
        IRoomFiles files,
        Stream source,
        CancellationToken cancel,
        UploadIdleTimeout? idleTimeout = null
    )
    {
        var content = new UploadStream(source, Bytes, idleTimeout);
        var type = FileType.Detect((await content.PeekAsync(FileType.HeadBytes, cancel).ConfigureAwait(false)).Span);
        var file = new RoomFile(RandomNumberGenerator.GetHexString(32, lowercase: true), Name, type, Bytes);
        if (!await files.BeginAsync(file, Room, User).ConfigureAwait(false))
            return null;
        try
        {
            await files.WriteAsync(file, content, cancel).ConfigureAwait(false);
            return file;
        }
        catch
        {
            // If this fails too, the periodic cleanup removes the file after a day.
            await files.DropAsync(file.Id).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }
}

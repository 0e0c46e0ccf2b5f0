using System.Runtime.ExceptionServices;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Commands;

/// <summary>
/// Uploads and downloads files for code in this process. Thread-safe. Calls throw <see cref="CallFailedException"/> if
/// the database or the file store fails.
/// </summary>
internal sealed class FileCalls(IRoomFiles files)
{
    public long BytesMax => files.BytesMax;

    /// <summary>Stores a file that its uploader can then attach to a message.</summary>
    /// <exception cref="ArgumentException">The content's length differs from the declared length.</exception>
    public async Task<MessageFile> UploadAsync(FileUpload upload, Stream content, CancellationToken cancel)
    {
        try
        {
            var file = await upload.StoreAsync(files, content, cancel).ConfigureAwait(false)
                ?? throw new CallFailedException(
                    CallFailure.Busy,
                    $"{upload.User} has uploaded too many files that are not attached to a message; "
                        + "they are removed after a day."
                );
            return MessageFile.Of(file);
        }
        catch (UploadException cause)
        {
            if (cause.InnerException is { } streamFailure)
                ExceptionDispatchInfo.Throw(streamFailure);
            throw new ArgumentException($"The length is {upload.Bytes}, but {cause.Message}.", nameof(content));
        }
    }

    /// <summary>Opens a file at an offset. Returns null if no message of the room has that file.</summary>
    public async Task<Stream?> OpenAsync(string room, string id, long offset, CancellationToken cancel)
    {
        if (await FindAsync(room, id).ConfigureAwait(false) is not { } file)
            return null;
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(offset, file.Bytes);
        return offset == file.Bytes
            ? Stream.Null
            : await files.OpenAsync(id, offset, file.Bytes - offset, cancel).ConfigureAwait(false);
    }

    /// <summary>Reads a whole file. Returns null if no message of the room has that file.</summary>
    public async Task<byte[]?> DownloadAsync(string room, string id, CancellationToken cancel)
    {
        if (await FindAsync(room, id).ConfigureAwait(false) is not { } file)
            return null;
        if (file.Bytes > Array.MaxLength)
            throw new NotSupportedException("The file is too large for an array; use OpenFileAsync.");
        await using var source = await files.OpenAsync(id, 0, file.Bytes, cancel).ConfigureAwait(false);
        if (source is null)
            return null;
        var content = new byte[file.Bytes];
        try
        {
            await source.ReadExactlyAsync(content, cancel).ConfigureAwait(false);
            return content;
        }
        catch (DownloadException cause)
        {
            // The file may have been deleted during the download.
            if (await FindAsync(room, id).ConfigureAwait(false) is null)
                return null;
            throw new CallFailedException(CallFailure.StoreUnavailable, cause.Message);
        }
    }

    private async Task<RoomFile?> FindAsync(string room, string id) =>
        RoomFile.IsId(id) ? (await files.FindAsync(room, id).ConfigureAwait(false))?.File : null;
}

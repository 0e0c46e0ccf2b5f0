using System.Security.Cryptography;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Rooms;

/// <summary>A file that a user may upload, by any transport.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="User">Who may attach it.</param>
/// <param name="Name">As <see cref="FileName"/> gives it.</param>
/// <param name="Bytes">Its announced length.</param>
internal sealed record FileUpload(string Room, string User, string Name, long Bytes)
{
    /// <summary>Stores the content as it comes. What is not whole in the end is removed.</summary>
    /// <returns>Null if the user has too many files that no message names.</returns>
    /// <exception cref="UploadException">The content has another length, or broke off.</exception>
    /// <exception cref="HostException">The database or the file store has failed.</exception>
    public async Task<RoomFile?> StoreAsync(
        IRoomFiles files,
        Stream source,
        CancellationToken cancel,
        SilenceLimit? silence = null
    )
    {
        var content = new UploadStream(source, Bytes, silence);
        var type = FileType.Of((await content.PeekAsync(FileType.HeadBytes, cancel).ConfigureAwait(false)).Span);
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
            await files.DropAsync(file.Id).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // Or else it goes after a day.
            throw;
        }
    }
}

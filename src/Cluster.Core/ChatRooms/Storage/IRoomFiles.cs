using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>Stores and reads the files that are attached to messages. Thread-safe; no call blocks.</summary>
/// <remarks>
/// All methods throw a <see cref="CallFailedException"/> with <see cref="CallFailure.StoreUnavailable"/> if the
/// database or the file store is unavailable.
/// </remarks>
internal interface IRoomFiles
{
    /// <summary>The maximum size of an upload.</summary>
    long BytesMax { get; }

    /// <summary>Registers an upload. The file cannot be found until its content is complete.</summary>
    /// <param name="file">The file, with its announced length.</param>
    /// <param name="room">The room in which the file may be attached.</param>
    /// <param name="user">The user who may attach it.</param>
    /// <returns>False if the user has reached the limit of files that are not attached to a message.</returns>
    Task<bool> BeginAsync(RoomFile file, string room, string user);

    /// <summary>Stores the content of a registered upload. Afterwards the user may attach the file.</summary>
    Task WriteAsync(RoomFile file, Stream content, CancellationToken cancel);

    /// <summary>Removes a file that is not attached to a message.</summary>
    Task DropAsync(string id);

    /// <summary>
    /// Returns those of the files that the user may now attach to a message in the room, in the same order.
    /// </summary>
    Task<IReadOnlyList<RoomFile>> FindAttachableAsync(string room, string user, IReadOnlyList<string> ids);

    /// <summary>
    /// Returns a file that is attached to a message in the room, with that message's sequence number; null for none.
    /// </summary>
    Task<(RoomFile File, long Message)?> FindAsync(string room, string id);

    /// <summary>
    /// Opens a range of a file; null if the file is gone. The stream throws an <see cref="IOException"/> if the content
    /// ends early.
    /// </summary>
    Task<Stream?> OpenAsync(string id, long offset, long length, CancellationToken cancel);
}

using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>Contents of the files in rooms. Thread-safe; no call blocks.</summary>
/// <remarks>All of it throws a <see cref="HostException"/> of <see cref="HostFailure.StoreUnavailable"/> where the store does not answer.</remarks>
internal interface IRoomFiles
{
    /// <summary>The largest file that users may upload.</summary>
    long BytesMax { get; }

    /// <summary>Begins a file that nobody finds before it is whole.</summary>
    /// <param name="file">With the length that it will have.</param>
    /// <param name="room">Where it may be said.</param>
    /// <param name="user">By whom.</param>
    /// <returns>False: the user has as many files as he may that no message names.</returns>
    Task<bool> BeginAsync(RoomFile file, string room, string user);

    /// <summary>Stores the content of a file that was begun. Then the user may attach it.</summary>
    Task WriteAsync(RoomFile file, Stream content, CancellationToken cancel);

    /// <summary>Removes a file that no message names.</summary>
    Task DropAsync(string id);

    /// <summary>Those of these files that the user may attach to a message of the room now, in the same order.</summary>
    Task<IReadOnlyList<RoomFile>> WaitingAsync(string room, string user, IReadOnlyList<string> ids);

    /// <summary>A file that a message of the room names, and the sequence of that message; null for none.</summary>
    Task<(RoomFile File, long Message)?> FindAsync(string room, string id);

    /// <summary>A part of a file; null if it is gone. The stream throws an <see cref="IOException"/> if it is cut short.</summary>
    Task<Stream?> OpenAsync(string id, long offset, long length, CancellationToken cancel);
}

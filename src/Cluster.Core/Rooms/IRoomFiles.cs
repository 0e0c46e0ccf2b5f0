using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>Contents of the files in rooms, a piece at a time. Thread-safe; no call blocks.</summary>
/// <remarks>All of it throws a <see cref="HostException"/> of <see cref="HostFailure.StoreUnavailable"/> where the store does not answer.</remarks>
internal interface IRoomFiles
{
    /// <summary>Begins a file that nobody finds before it is whole.</summary>
    /// <param name="file">With the length that it will have.</param>
    /// <param name="room">Where it may be said.</param>
    /// <param name="user">By whom.</param>
    /// <returns>False: the user has as many files as he may that no message names.</returns>
    Task<bool> BeginAsync(RoomFile file, string room, string user);

    /// <summary>Adds a piece; its bytes may be used again when the task has completed.</summary>
    /// <param name="id">Of the file.</param>
    /// <param name="piece">Counted from 0.</param>
    /// <param name="bytes"><see cref="RoomFile.PieceBytes"/> of them, or fewer in the last piece.</param>
    Task WriteAsync(string id, int piece, byte[] bytes);

    /// <summary>The file is whole; the user may say it.</summary>
    Task FinishAsync(string id);

    /// <summary>Removes a file that no message names.</summary>
    Task DropAsync(string id);

    /// <summary>Those of these files that the user may attach to a message of the room now, in the same order.</summary>
    Task<IReadOnlyList<RoomFile>> WaitingAsync(string room, string user, IReadOnlyList<string> ids);

    /// <summary>A file that a message of the room names, and the sequence of that message; null for none.</summary>
    Task<(RoomFile File, long Message)?> FindAsync(string room, string id);

    /// <summary>A piece; null where it is gone.</summary>
    Task<byte[]?> ReadAsync(string id, int piece);
}

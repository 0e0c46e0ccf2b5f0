using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Files;

/// <summary>The room whose messages have the files of a <see cref="FileSite"/>.</summary>
internal interface ILobby
{
    const string Name = "lobby";

    RoomFiles Files { get; }

    /// <summary>Sends a message with a new file.</summary>
    Task<(string Id, long Seq)> SendAsync(string user, string name, byte[] content);

    /// <summary>Deletes a message of ann.</summary>
    Task DeleteAsync(long seq);

    /// <inheritdoc cref="IChatRooms.DownloadAsync" />
    Task<byte[]?> DownloadAsync(string id);

    Task StopAsync();
}

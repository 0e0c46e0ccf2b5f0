using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Files;

/// <summary>The room on a real node, which ann has joined.</summary>
internal sealed class NodeLobby(TestNode node) : ILobby
{
    public RoomFiles Files => (RoomFiles)node.Get<IRoomFiles>();

    public async Task<(string Id, long Seq)> SendAsync(string user, string name, byte[] content)
    {
        if (user != "ann")
            await node.Rooms.JoinAsync(ILobby.Name, user);
        var file = await node.Rooms.UploadFromAsync(ILobby.Name, user, name, new MemoryStream(content), content.Length);
        return (file.Id, (await node.Rooms.SendAsync(ILobby.Name, user, new("here") { Files = [file] })).Seq);
    }

    public Task DeleteAsync(long seq) => node.Rooms.DeleteAsync(ILobby.Name, "ann", seq);

    public Task<byte[]?> DownloadAsync(string id) => node.Rooms.DownloadAsync(ILobby.Name, id);

    public Task StopAsync() => node.StopAsync();
}

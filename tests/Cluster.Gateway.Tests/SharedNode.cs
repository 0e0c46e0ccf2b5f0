using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests;

/// <summary>One node for the tests of a class, which run in turn. So no user is in two tests at once.</summary>
public sealed class SharedNode : IAsyncLifetime
{
    private TestNode? _node;

    internal TestNode Node => _node ?? throw new InvalidOperationException("The node has not started.");

    internal Uri Url => Node.Url;

    internal IReadOnlyList<RoomItem> JournalOf(string room) => Node.Cluster.Room(room).Journal;

    public async ValueTask InitializeAsync()
    {
        _node = await TestNode.StartAsync();
        (_node.Host.Origins, _node.Host.PageUrls) = (
            ["https://pages.example.com"],
            ["http://gone.example:8080", $"{_node.Url}"]
        );
    }

    public ValueTask DisposeAsync() => _node?.DisposeAsync() ?? ValueTask.CompletedTask;
}

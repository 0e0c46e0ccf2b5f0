namespace ActorCluster.SignalR;

/// <summary>The connections of one node, for each hub. Not thread-safe.</summary>
internal sealed class NodeTable(Watchers watchers)
{
    private readonly Dictionary<long, HubTable> _hubs = [];

    public int Count => _hubs.Values.Sum(hub => hub.GetConnections(group: null).Count);

    public IEnumerable<Connection> All => _hubs.Values.SelectMany(hub => hub.GetConnections(group: null));

    public HubTable this[long hub] =>
        _hubs.TryGetValue(hub, out var table) ? table : _hubs[hub] = new HubTable(watchers);

    /// <summary>Returns the notices that fill an empty copy of this table.</summary>
    public IEnumerable<Notice> Snapshot()
    {
        foreach (var connection in All)
        {
            yield return new Notice.Connected(connection.Hub, connection.Id, connection.User);
            foreach (var group in connection.Groups ?? [])
                yield return new Notice.GroupChanged(connection.Hub, connection.Id, group.Name, true);
        }
    }

    /// <summary>Removes all connections, and reports them to the watchers as having left.</summary>
    public void Clear()
    {
        foreach (var (hub, table) in _hubs)
        {
            foreach (var group in watchers.GetWatchedGroups(hub).ToList())
            foreach (var connection in table.GetConnections(group))
                watchers.Notify(connection, group, hasJoined: false);
        }
        _hubs.Clear();
    }
}

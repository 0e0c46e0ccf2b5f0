namespace ActorCluster.SignalR;

/// <summary>
/// The connections of one hub on one node, by id, group and user. Names are case-sensitive. Not thread-safe.
/// </summary>
internal sealed class HubTable(Watchers watchers)
{
    private readonly Dictionary<string, Connection> _connections = [];
    private readonly Dictionary<string, ConnectionSet> _groups = [];
    private readonly Dictionary<string, ConnectionSet> _users = [];

    public Connection? Find(string id) => _connections.GetValueOrDefault(id);

    public bool HasUser(string user) => _users.ContainsKey(user);

    /// <summary>Returns the connections in a group, or all connections if the group is null.</summary>
    public IReadOnlyCollection<Connection> GetConnections(string? group) =>
        group is null ? _connections.Values : _groups.GetValueOrDefault(group) ?? None;

    private static IReadOnlyCollection<Connection> None => [];

    public void Add(Connection connection)
    {
        if (!_connections.TryAdd(connection.Id, connection))
            return;
        if (connection.User is { } user)
            GetOrAddSet(_users, user).Add(connection);
        watchers.Notify(connection, group: null, hasJoined: true);
    }

    /// <summary>Removes a connection from the table and its groups. Returns false if it was not in the table.</summary>
    public bool Remove(Connection connection)
    {
        if (Find(connection.Id) != connection)
            return false;
        _connections.Remove(connection.Id);
        if (connection.User is { } user)
            RemoveFrom(_users, _users[user], connection);
        foreach (var group in connection.Groups ?? [])
            Leave(connection, group);
        connection.Groups = null;
        watchers.Notify(connection, group: null, hasJoined: false);
        return true;
    }

    public void SetGroup(Connection connection, string name, bool isMember)
    {
        if (!isMember)
        {
            if (_groups.TryGetValue(name, out var joined) && connection.Groups?.Remove(joined) == true)
                Leave(connection, joined);
            return;
        }
        var group = GetOrAddSet(_groups, name);
        if (!group.Add(connection))
            return;
        (connection.Groups ??= []).Add(group);
        watchers.Notify(connection, name, hasJoined: true);
    }

    /// <summary>
    /// Adds the target's connections to <paramref name="found"/>. If that is null, stops at the first match.
    /// </summary>
    /// <returns>Whether any connection matches.</returns>
    public bool Select(in Target target, List<Connection>? found)
    {
        if (target.Kind == TargetKind.All)
            return Select(_connections.Values.GetEnumerator(), target.Except, found);
        var any = false;
        foreach (var name in target.Names)
        {
            if (target.Kind == TargetKind.Connections)
            {
                if (Find(name) is not { } connection)
                    continue;
                found?.Add(connection);
                any = true;
            }
            else if ((target.Kind == TargetKind.Groups ? _groups : _users).TryGetValue(name, out var set))
            {
                any |= Select(set.GetEnumerator(), target.Except, found);
            }
            if (any && found is null)
                break;
        }
        return any;
    }

    private static bool Select<T>(T connections, HashSet<string>? except, List<Connection>? found)
        where T : struct, IEnumerator<Connection>
    {
        var any = false;
        while (connections.MoveNext())
        {
            if (except?.Contains(connections.Current.Id) == true)
                continue;
            if (found is null)
                return true;
            found.Add(connections.Current);
            any = true;
        }
        return any;
    }

    private static ConnectionSet GetOrAddSet(Dictionary<string, ConnectionSet> sets, string name) =>
        sets.TryGetValue(name, out var set) ? set : sets[name] = new ConnectionSet(name);

    private static void RemoveFrom(Dictionary<string, ConnectionSet> sets, ConnectionSet set, Connection connection)
    {
        set.Remove(connection);
        if (set.Count == 0)
            sets.Remove(set.Name);
    }

    private void Leave(Connection connection, ConnectionSet group)
    {
        RemoveFrom(_groups, group, connection);
        watchers.Notify(connection, group.Name, hasJoined: false);
    }
}

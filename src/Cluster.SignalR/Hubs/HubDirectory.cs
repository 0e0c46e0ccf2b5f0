using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.SignalR;

/// <summary>
/// Implements <see cref="IHubDirectory{THub}"/> with this node's own connections and its copies of the other nodes'
/// connections.
/// </summary>
internal sealed class HubDirectory<THub>(Backplane backplane, HubLifetimeManager<THub> manager) : IHubDirectory<THub>
    where THub : Hub
{
    private readonly long _hub = HubKey<THub>.Value;

    private IEnumerable<HubTable> Tables =>
        backplane.Mesh.Peers.Select(peer => peer.Table[_hub]).Append(backplane.Local.Table[_hub]);

    public async Task<IReadOnlyList<HubClient>> ConnectionsAsync(
        string? group = null,
        CancellationToken cancel = default
    ) =>
        (await ReadAsync(() => CopyConnections(group), cancel).ConfigureAwait(false)).ConvertAll(connection =>
            connection.Describe()
        );

    public Task<int> CountConnectionsAsync(string? group = null, CancellationToken cancel = default) =>
        ReadAsync(() => Tables.Sum(table => table.GetConnections(group).Count), cancel);

    public async Task<IReadOnlyList<string>> UsersAsync(string? group = null, CancellationToken cancel = default) =>
        [
            .. DistinctUsers(await ReadAsync(() => CopyConnections(group), cancel).ConfigureAwait(false))
                .Order(StringComparer.Ordinal),
        ];

    public async Task<int> CountUsersAsync(string? group = null, CancellationToken cancel = default) =>
        DistinctUsers(await ReadAsync(() => CopyConnections(group), cancel).ConfigureAwait(false)).Count();

    public Task<bool> IsOnlineAsync(string userId, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(userId);
        return ReadAsync(() => Tables.Any(table => table.HasUser(userId)), cancel);
    }

    public async IAsyncEnumerable<HubChange> WatchAsync(
        string? group = null,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        var (present, changes) = await ReadAsync(() => BeginWatch(group), cancel).ConfigureAwait(false);
        try
        {
            foreach (var connection in present)
                yield return new HubChange(connection.Describe(), HasJoined: true);
            await foreach (var change in changes.Reader.ReadAllAsync(cancel).ConfigureAwait(false))
                yield return change;
        }
        finally
        {
            lock (backplane.Node.Gate)
                backplane.Watchers.Remove(_hub, group, changes);
        }
    }

    public Task CloseConnectionAsync(string connectionId, string? reason = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(connectionId);
        return CloseAsync(Target.Connection(_hub, connectionId), reason, cancel);
    }

    public Task CloseUserAsync(string userId, string? reason = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(userId);
        return CloseAsync(new Target(_hub, TargetKind.Users, [userId]), reason, cancel);
    }

    private static IEnumerable<string> DistinctUsers(List<Connection> connections) =>
        connections.Select(connection => connection.User).OfType<string>().Distinct();

    /// <summary>
    /// Copies the connections of a group, or of the whole hub for null, so that the rest of a query runs without the
    /// lock.
    /// </summary>
    private List<Connection> CopyConnections(string? group) =>
        [.. Tables.SelectMany(table => table.GetConnections(group))];

    private (List<Connection> Present, Channel<HubChange> Changes) BeginWatch(string? group) =>
        backplane.Readiness.IsReady
            ? (CopyConnections(group), backplane.Watchers.Add(_hub, group))
            : throw new IOException(Readiness.Stopped);

    private async Task<T> ReadAsync<T>(Func<T> read, CancellationToken cancel)
    {
        await backplane.Readiness.WaitAsync(cancel).ConfigureAwait(false);
        (manager as ClusterHubLifetimeManager<THub>)?.RemoveCallerIfAborted();
        lock (backplane.Node.Gate)
            return read();
    }

    private async Task CloseAsync(Target target, string? reason, CancellationToken cancel)
    {
        await backplane.Readiness.WaitAsync(cancel).ConfigureAwait(false);
        Task closed;
        lock (backplane.Node.Gate)
        {
            var remoteClose = backplane.Calls.CallOwnersAsync(target, call => new Notice.Close(call, target, reason));
            closed = Task.WhenAll(remoteClose, backplane.Local.CloseAsync(target, reason));
        }
        await closed.WaitAsync(cancel).ConfigureAwait(false);
    }
}

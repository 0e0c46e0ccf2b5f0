using System.Collections.Concurrent;

namespace ActorCluster.Storage;

/// <summary>
/// The sessions of a node whose database has few connections. The node opens all of them before it joins, keeps them,
/// and needs no others in order to serve. Thread-safe.
/// </summary>
internal sealed class ReservedConnections(PostgresConnections connections) : IAsyncDisposable
{
    /// <summary>For the heartbeat and the controllers.</summary>
    private const int DedicatedSessions = 2;

    private readonly ConcurrentQueue<PostgresSession> _dedicated = new();
    private readonly Dictionary<SessionKind, SharedSession> _shared = new[]
    {
        SessionKind.ShortStatements,
        SessionKind.Writer,
    }.ToDictionary(kind => kind, kind => new SharedSession(() => connections.OpenOwnAsync(kind)));

    /// <summary>Opens all sessions. After a failure, dispose this instance, so that another node can have them.</summary>
    public async Task OpenAsync()
    {
        while (_dedicated.Count < DedicatedSessions)
            _dedicated.Enqueue(await connections.OpenOwnAsync(SessionKind.Renewals).ConfigureAwait(false));
        foreach (var shared in _shared.Values)
            await (await shared.BorrowAsync().ConfigureAwait(false)).DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Returns a reserved session; null if the caller must open one of its own.</summary>
    public Task<StoreSession>? Take(SessionKind kind) =>
        kind == SessionKind.Renewals && _dedicated.TryDequeue(out var session)
            ? Task.FromResult<StoreSession>(session)
            : _shared.GetValueOrDefault(kind)?.BorrowAsync();

    public async ValueTask DisposeAsync()
    {
        while (_dedicated.TryDequeue(out var session))
            await session.DisposeAsync().ConfigureAwait(false);
        foreach (var shared in _shared.Values)
            await shared.DisposeAsync().ConfigureAwait(false);
    }
}

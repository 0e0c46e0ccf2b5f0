using ActorCluster.ChatRooms;
using ActorCluster.Presence;

namespace ActorCluster.Commands;

/// <summary>Implements <see cref="IPresence"/> through this node's <see cref="IChatHost"/>.</summary>
internal sealed class PresenceClient(IChatHost host) : IPresence
{
    private readonly TrustedCalls _calls = new(host);

    public async Task<IReadOnlyList<string>> OnlineAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    ) => [.. (await OfAsync(users, cancel).ConfigureAwait(false)).Where(p => p.IsOnline).Select(p => p.User)];

    public async Task<bool> IsOnlineAsync(string user, CancellationToken cancel = default) =>
        (await OnlineAsync([user], cancel).ConfigureAwait(false)).Count > 0;

    public Task<IReadOnlyList<PersonPresence>> OfAsync(
        IReadOnlyCollection<string> users,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(users);
        foreach (var user in users)
            ChatNames.ValidateUser(user);
        return _calls.SendAsync("", new PresenceQuery(users), cancel);
    }

    public Task SetAsync(string user, Availability show, string text = "", CancellationToken cancel = default) =>
        _calls.SendAsync(ChatNames.ValidateUser(user), new StatusRequest(show, text), cancel, isQuery: false);

    public IDisposable Hold(string user)
    {
        host.Presence.Connected(ChatNames.ValidateUser(user));
        return new HeldConnection(host, user);
    }

    /// <summary>Counts as one connection of a user until it is disposed.</summary>
    private sealed class HeldConnection(IChatHost host, string user) : IDisposable
    {
        private int _isDisposed;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isDisposed, 1) == 0)
                host.Presence.Disconnected(user);
        }
    }
}

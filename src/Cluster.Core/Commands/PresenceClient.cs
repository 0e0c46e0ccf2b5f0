using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary><see cref="IPresence"/> over this node's host.</summary>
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
            ChatNames.User(user);
        return _calls.SendAsync("", new PresenceQuery(users), cancel);
    }

    public Task SetAsync(string user, Availability show, string text = "", CancellationToken cancel = default) =>
        _calls.SendAsync(ChatNames.User(user), new StatusRequest(show, text), cancel, isQuestion: false);

    public IDisposable Hold(string user)
    {
        host.Presence.Connected(ChatNames.User(user));
        return new Held(host, user);
    }

    private sealed class Held(IChatHost host, string user) : IDisposable
    {
        private int _isOver;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isOver, 1) == 0)
                host.Presence.Disconnected(user);
        }
    }
}

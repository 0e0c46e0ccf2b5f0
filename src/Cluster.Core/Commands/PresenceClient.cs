using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary><see cref="IPresence"/> over this node's host.</summary>
internal sealed class PresenceClient(IChatHost host) : IPresence
{
    public const int TextCharactersMax = 100;

    public async Task<IReadOnlyList<string>> OnlineAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default) =>
        [.. (await OfAsync(users, cancel).ConfigureAwait(false)).Where(p => p.IsOnline).Select(p => p.User)];

    public async Task<bool> IsOnlineAsync(string user, CancellationToken cancel = default) => (await OnlineAsync([user], cancel).ConfigureAwait(false)).Count > 0;

    public Task<IReadOnlyList<PersonPresence>> OfAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(users);
        foreach (var user in users) ChatNames.User(user);
        return RoomCalls.Told(host.PresenceOfAsync(users), isQuestion: true, cancel);
    }

    public Task SetAsync(string user, Availability show, string text = "", CancellationToken cancel = default)
    {
        if (!Enum.IsDefined(show)) throw new ArgumentOutOfRangeException(nameof(show), show, "There is no such availability.");
        if (ChatNames.Line(text).Length > TextCharactersMax) throw new ArgumentException($"The text has {text.Length} characters; give {TextCharactersMax} at most.", nameof(text));
        return RoomCalls.Told(host.SetPresenceAsync(ChatNames.User(user), show, text), isQuestion: false, cancel);
    }

    public IDisposable Hold(string user)
    {
        host.Connected(ChatNames.User(user));
        return new Held(host, user);
    }

    private sealed class Held(IChatHost host, string user) : IDisposable
    {
        private int _isOver;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isOver, 1) == 0) host.Disconnected(user);
        }
    }
}

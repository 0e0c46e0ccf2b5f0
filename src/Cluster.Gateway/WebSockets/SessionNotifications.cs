using ActorCluster.Commands;
using ActorCluster.Presence;

namespace ActorCluster.Gateway;

/// <summary>A connection's part in what is not stored: typing and presence. Thread-safe.</summary>
internal sealed class SessionNotifications(GatewaySession session) : IPresenceListener
{
    /// <summary>A room's subscribers are not told more often that the same user types.</summary>
    private static readonly TimeSpan s_typingEvery = TimeSpan.FromSeconds(2);

    /// <summary>Under the session's lock.</summary>
    private Dictionary<string, TimeSpan>? _typedAt;

    /// <summary>The key of the one room whose typing the client shows; empty for none, and null for all.</summary>
    private volatile string? _focus;

    /// <summary>Created by the first query for profiles.</summary>
    private DescribedUsers? _described;

    /// <summary>Called before the profiles are read, so that no change falls in between. A guest may not learn who exists.</summary>
    public void NoteDescribed(IReadOnlyList<string> users)
    {
        if (session.Caller.Guest is null)
            LazyInitializer.EnsureInitialized(ref _described, () => new()).Add(users);
    }

    public void ProfilesChanged(IReadOnlySet<string> users)
    {
        if (Volatile.Read(ref _described)?.Take(users) is [_, ..] known)
            session.Writer.Send(ServerFrames.Profiles(known));
    }

    public bool ShowsTypingIn(string key) => _focus is not { } focus || focus == key;

    /// <summary>It only keeps frames back, so nobody's permission is needed.</summary>
    public Task<byte[]> FocusAsync(ClientFrame.Command command, string? key)
    {
        _focus = key ?? "";
        return Task.FromResult(ServerFrames.Ok(command.Id));
    }

    /// <summary>A <c>typing</c> that comes too soon is dropped, but gets the same answer as one that is passed on.</summary>
    public async Task<byte[]> TypeAsync(ClientFrame.Command command, string key)
    {
        var request = new TypingRequest(key);
        var rejection = TryNoteTyping(key)
            ? (await session.DispatchAsync(request).ConfigureAwait(false)).Rejection
            : await session
                .Gateway.Dispatcher.AuthorizeAsync(session.Caller, request.Effects, key)
                .ConfigureAwait(false);
        if (rejection is null)
            return ServerFrames.Ok(command.Id);
        lock (session.Lock)
            _typedAt!.Remove(key);
        return ServerFrames.Error(command.Id, rejection);
    }

    /// <summary>Answers first, so that what is known of the users follows the answer.</summary>
    public Task WatchAsync(ClientFrame.Command command)
    {
        session.Commands.Answer(ServerFrames.Ok(command.Id, w => UserFrames.WriteUnknown(w, command.Unknown)));
        session.Gateway.Host.Presence.Watch(this, [.. command.Users.Distinct(StringComparer.Ordinal)]);
        return Task.CompletedTask;
    }

    void IPresenceListener.PresenceChanged(IReadOnlyList<PersonPresence> people) =>
        session.Writer.Send(ServerFrames.Presence(people));

    private bool TryNoteTyping(string key)
    {
        var now = session.Now;
        lock (session.Lock)
        {
            _typedAt ??= new(StringComparer.Ordinal);
            if (_typedAt.TryGetValue(key, out var before) && now - before < s_typingEvery)
                return false;
            if (_typedAt.Count >= GatewayLimits.RoomsPerSession)
                _typedAt.Clear();
            _typedAt[key] = now;
            return true;
        }
    }
}

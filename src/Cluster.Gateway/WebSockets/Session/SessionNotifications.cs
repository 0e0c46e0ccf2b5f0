using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// Handles a connection's transient notifications: typing, receipts and profile changes. Thread-safe.
/// </summary>
internal sealed class SessionNotifications(GatewaySession session)
{
    /// <summary>The minimum interval between two typing notifications of this connection in one room.</summary>
    private static readonly TimeSpan s_typingEvery = TimeSpan.FromSeconds(2);

    /// <summary>The time of the last typing notification, by room key. Guarded by the session's lock.</summary>
    private Dictionary<string, TimeSpan>? _typedAt;

    /// <summary>
    /// The key of the only room whose typing notifications the client wants; empty for none, and null for all rooms.
    /// </summary>
    private volatile string? _focus;

    /// <summary>The users whose profiles the client has requested; null before the first such query.</summary>
    private RequestedProfiles? _requestedProfiles;

    /// <summary>
    /// Registers for changes of these users' profiles. Call it before reading the profiles, so that no change is
    /// missed. It does nothing for guests, who must not learn which users exist.
    /// </summary>
    public void TrackProfiles(IReadOnlyList<string> users)
    {
        if (session.Caller.Guest is null)
            LazyInitializer.EnsureInitialized(ref _requestedProfiles, () => new()).Add(users);
    }

    public void ProfilesChanged(IReadOnlySet<string> users)
    {
        if (Volatile.Read(ref _requestedProfiles)?.Take(users) is [_, ..] changed)
            session.Writer.Send(ServerFrames.Profiles(changed));
    }

    /// <summary>Whether the client has queried receipts. It then gets them wherever it gets typing.</summary>
    public bool WantsReceipts { get; set; }

    public bool ShowsTypingIn(string key) => _focus is not { } focus || focus == key;

    /// <summary>
    /// Handles the <c>focus</c> command, by which a client asks for the typing notifications of one room, of none or
    /// of all. It needs no authorization, because it only suppresses frames.
    /// </summary>
    public Task<byte[]> FocusAsync(ClientFrame.Command command, string? key)
    {
        _focus = command.Fields.OnAllRooms ? null : key ?? "";
        return Task.FromResult(ServerFrames.Ok(command.Id));
    }

    /// <summary>
    /// Handles <c>typing</c>. A notification within two seconds of the previous one for that room is dropped. It is
    /// still authorized, and gets the same reply as one that is forwarded.
    /// </summary>
    public async Task<byte[]> HandleTypingAsync(ClientFrame.Command command, string key)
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

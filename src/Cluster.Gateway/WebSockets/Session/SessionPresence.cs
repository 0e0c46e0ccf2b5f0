using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Presence;

namespace ActorCluster.Gateway;

/// <summary>
/// Sends a connection the presence of the users whom it watches. Those who have blocked its user appear offline, and
/// so do strangers (see <see cref="StrangersRequest"/>). Thread-safe.
/// </summary>
internal sealed class SessionPresence(GatewaySession session) : IPresenceListener
{
    private readonly Lock _lock = new();

    /// <summary>The users of the latest <c>watch</c> command.</summary>
    private string[] _wanted = [];

    /// <summary>Those of <see cref="_wanted"/> whose presence is sent; null until the blockers are known.</summary>
    private string[]? _shown;

    /// <summary>The number of reads of the blockers that have begun. Only the latest counts.</summary>
    private int _reads;
    private bool _isClosed;
    private volatile bool _isOutdated;

    /// <summary>
    /// Handles the <c>watch</c> command, which replaces the watched users. Their current presence arrives after the
    /// reply; while the database is unavailable, only once it is back.
    /// </summary>
    public Task WatchAsync(ClientFrame.Command command)
    {
        lock (_lock)
        {
            _wanted = [.. command.Users.Distinct(StringComparer.Ordinal)];
            _shown = null;
            _reads++;
            session.Gateway.Host.Presence.Watch(this, []);
        }

        session.Commands.SendReply(
            ServerFrames.Ok(command.Id, json => UserFrames.WriteUnknown(json, command.UnknownUsers))
        );
        _ = UpdateAsync();
        return Task.CompletedTask;
    }

    public void OnBlocksChanged() => _isOutdated = true;

    /// <summary>Applies changed blocks, or repeats a read that has failed.</summary>
    public void Tick()
    {
        if (_isOutdated)
            _ = UpdateAsync();
    }

    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            session.Gateway.Host.Presence.Watch(this, []);
        }
    }

    public void PresenceChanged(IReadOnlyList<PersonPresence> people) =>
        session.Writer.Send(ServerFrames.Presence(people));

    private async Task UpdateAsync()
    {
        int read;
        string[] wanted;
        lock (_lock)
        {
            _isOutdated = false;
            read = ++_reads;
            wanted = _wanted;
            if (wanted is [])
                return;
        }

        if (await HiddenAmongAsync(wanted).ConfigureAwait(false) is not { } hidden)
        {
            _isOutdated = true;
            return;
        }

        lock (_lock)
        {
            if (read == _reads && !_isClosed)
                Hide(hidden);
        }
    }

    /// <summary>Returns null while the database or the policy fails. Each of them logs that itself.</summary>
    private async Task<IReadOnlySet<string>?> HiddenAmongAsync(string[] users)
    {
        if (await session.Subscriber.BlockersAsync().ConfigureAwait(false) is not { } blockers)
            return null;
        try
        {
            var (strangers, failure) = await session.DispatchAsync(new StrangersRequest(users)).ConfigureAwait(false);
            return failure is null ? strangers.Union(blockers).ToHashSet() : null;
        }
        catch (CallFailedException)
        {
            return null;
        }
    }

    private void Hide(IReadOnlySet<string> hidden)
    {
        var shown = Array.FindAll(_wanted, user => !hidden.Contains(user));
        if (_shown?.SequenceEqual(shown) == true)
            return;
        _shown = shown;
        session.Gateway.Host.Presence.Watch(this, shown);
        if (shown.Length < _wanted.Length)
            PresenceChanged([.. _wanted.Where(hidden.Contains).Select(Blockers.PresenceOf)]);
    }
}

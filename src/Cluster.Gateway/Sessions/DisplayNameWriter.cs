using ActorCluster.Commands;
using ActorCluster.Sessions;

namespace ActorCluster.Gateway;

/// <summary>Stores the display names with which users sign in, for other users to see. Thread-safe.</summary>
internal sealed class DisplayNameWriter(
    IChatHost host,
    CommandDispatcher dispatcher,
    IClientSessions? clients,
    TimeProvider time
)
{
    private static readonly TimeSpan s_writeTimeout = TimeSpan.FromMilliseconds(500);

    private readonly RecentValues _written = new(time);

    /// <summary>The latest request for the bots' names, and its monotonic timestamp.</summary>
    private Task<bool>? _botsDescribed;
    private long _botsDescribedAt;

    /// <summary>
    /// Stores the user's display name unless it was stored recently. It waits briefly, so that the name is available
    /// before the user's first message. After a failure, the next sign-in tries again.
    /// </summary>
    public async Task StoreAsync(Credentials credentials)
    {
        if (dispatcher.Users is not null && host.Bots.Ids.Count > 0 && credentials is { User: not null, Guest: null })
            await StoreBotNamesAsync(credentials.ToCaller())
                .WaitAsync(s_writeTimeout)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (credentials is not { User: { } user, DisplayName: { } name } || _written.Has(user, name))
            return;
        await WriteAsync(user, name).WaitAsync(s_writeTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Removes a user from the cache after their stored name was deleted, so that the next sign-in writes it again.
    /// </summary>
    public void Forget(string user) => _written.Forget(user);

    /// <summary>
    /// Bots do not sign in, so their names are requested from the directory on a user's behalf, which stores them.
    /// <see cref="UserLookup"/> logs a failure of the directory. After any failure, the next sign-in tries again.
    /// </summary>
    private async Task StoreBotNamesAsync(Caller caller)
    {
        var hasFailed =
            _botsDescribed is null or { IsFaulted: true } or { IsCompletedSuccessfully: true, Result: false };
        if (hasFailed || time.GetElapsedTime(_botsDescribedAt) >= RecentValues.Lifetime)
        {
            _botsDescribedAt = time.GetTimestamp();
            _botsDescribed = DescribeAsync();
        }
        await _botsDescribed!.ConfigureAwait(false);

        async Task<bool> DescribeAsync()
        {
            foreach (var bots in host.Bots.Ids.Chunk(UsersRequest.IdsMax))
            {
                var result = await dispatcher
                    .DispatchAsync(caller, new UsersRequest(bots, null, 0))
                    .ConfigureAwait(false);
                if (result.Rejection is not null)
                    return false;
            }
            return true;
        }
    }

    private async Task WriteAsync(string user, string name)
    {
        if (await host.Store.DisplayNamesAsync([user]).ConfigureAwait(false) is not [var stored] || stored.Name != name)
        {
            if (!await host.Store.SetDisplayNameAsync(user, name).ConfigureAwait(false))
                return;
            clients?.NotifyProfileChanged(user);
        }

        _written.Set(user, name);
    }
}

using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// Keeps all default ids of a database to the claim of its first sign-in. Otherwise a name could equal another user's
/// id, and a sign-in that gains a claim would make a new user without rooms. Thread-safe.
/// </summary>
internal sealed class UserIdSource(IChatHost host)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    private volatile string? _source;
    private Task? _reading;

    /// <summary>
    /// Returns why a sign-in is rejected, or null. Until the database has answered once, it rejects none, so that a
    /// node takes clients during an outage.
    /// </summary>
    public async ValueTask<string?> CheckAsync(Credentials credentials)
    {
        if (credentials.DefaultIdSource is not { } given)
            return null;
        if (_source is null)
        {
            var reading = _reading is { IsCompleted: false } running ? running : _reading = ReadAsync(given);
            await reading.WaitAsync(s_timeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        return _source is { } source && source != given
            ? $"This sign-in's id would come from {given}, but those of this database's users come from {source}. "
                + $"Give it that claim, or set UserIdClaim in AddClusterGateway; \"{source}\" keeps their rooms."
            : null;
    }

    private async Task ReadAsync(string first)
    {
        if (await host.Store.UserIdSourceAsync(first).ConfigureAwait(false) is [var source])
            _source = source;
    }
}

using System.Data.Common;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Caches whether the first admin's one-time code is still valid. Every page load needs this, so all requests share one
/// database query per <see cref="AgeMax"/>.
/// </summary>
internal sealed class FirstAdminWatch(Accounts accounts, TimeProvider time)
{
    /// <summary>How long a result is cached.</summary>
    public static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private Task<bool>? _cached;
    private long _queriedAt;

    public Task<bool> IsCodeValidAsync()
    {
        lock (_lock)
        {
            if (_cached is { } cached && (!cached.IsCompleted || time.GetElapsedTime(_queriedAt) < AgeMax))
                return cached;
            _queriedAt = time.GetTimestamp();
            return _cached = Task.Run(Query); // The database may block.
        }
    }

    private bool Query()
    {
        try
        {
            return accounts.GetFirstAdminCode() is not null;
        }
        catch (Exception cause) when (cause is DbException or IOException)
        {
            return false; // A user who tries to sign in gets the database error.
        }
    }
}

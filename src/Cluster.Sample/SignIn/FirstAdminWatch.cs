using System.Data.Common;

namespace ActorCluster.Sample.SignIn;

/// <summary>Whether the one-time code for the first admin is still good. Every page that loads asks this; the database is asked once in a while, for all of them.</summary>
internal sealed class FirstAdminWatch(Accounts accounts, TimeProvider time)
{
    /// <summary>How old an answer may be. That there is an admin holds for ever.</summary>
    public static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private Task<bool>? _answer;
    private long _askedAt;

    public Task<bool> IsCodeGoodAsync()
    {
        lock (_lock)
        {
            if (_answer is { } known && (!known.IsCompleted || time.GetElapsedTime(_askedAt) < AgeMax))
                return known;
            _askedAt = time.GetTimestamp();
            return _answer = Task.Run(Ask); // The database may block.
        }
    }

    private bool Ask()
    {
        try
        {
            return accounts.FirstAdminCode() is not null;
        }
        catch (Exception cause) when (cause is DbException or IOException)
        {
            return false;
        } // Whoever signs in is told.
    }
}

using ActorCluster.Users;

namespace ActorCluster.Commands;

/// <summary>
/// Lets requests share the profiles that one of them is loading, or has just loaded. When a user first writes in a large
/// room, all its clients ask for that user at once. Thread-safe.
/// </summary>
internal sealed class SharedProfiles(TimeProvider time)
{
    /// <summary>The longest time for which a profile is reused.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(10);

    private const int UsersMax = 20_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Task<Dictionary<string, UserProfile>>> _loads = new(StringComparer.Ordinal);
    private long _clearedAt = time.GetTimestamp();

    /// <summary>Returns the profiles of the known users. A failure, or a user's absence, is not remembered.</summary>
    public async Task<IReadOnlyList<UserProfile>> GetAsync(
        IReadOnlyList<string> ids,
        Func<IReadOnlyList<string>, Task<IReadOnlyList<UserProfile>>> load
    )
    {
        List<(string Id, Task<Dictionary<string, UserProfile>> Load)> loads;
        lock (_lock)
        {
            if (_loads.Count >= UsersMax || time.GetElapsedTime(_clearedAt) >= Lifetime)
            {
                _loads.Clear();
                _clearedAt = time.GetTimestamp();
            }

            if (ids.Distinct().Where(IsMissing).ToList() is [_, ..] missing)
            {
                var started = LoadAsync(missing, load);
                missing.ForEach(id => _loads[id] = started);
            }

            loads = [.. ids.Distinct().Select(id => (id, _loads[id]))];
        }

        await Task.WhenAll(loads.Select(one => one.Load).Distinct()).ConfigureAwait(false);
        return [.. loads.Select(one => one.Load.Result.GetValueOrDefault(one.Id)).OfType<UserProfile>()];
    }

    /// <summary>Makes the next request load a user again, also if a load is in progress.</summary>
    public void Forget(string id)
    {
        lock (_lock)
            _loads.Remove(id);
    }

    private static async Task<Dictionary<string, UserProfile>> LoadAsync(
        List<string> ids,
        Func<IReadOnlyList<string>, Task<IReadOnlyList<UserProfile>>> load
    )
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding); // Leave the lock.
        var profiles = await load(ids).ConfigureAwait(false);
        return profiles.DistinctBy(profile => profile.Id).ToDictionary(profile => profile.Id);
    }

    private bool IsMissing(string id) =>
        !_loads.TryGetValue(id, out var load)
        || (load.IsCompleted && !(load.IsCompletedSuccessfully && load.Result.ContainsKey(id)));
}

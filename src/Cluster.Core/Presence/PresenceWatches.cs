namespace ActorCluster.Presence;

/// <summary>
/// Tracks which listeners on this node watch which users, and each user's last known presence. It uses no clock, and is
/// thread-safe.
/// </summary>
internal sealed class PresenceWatches
{
    private static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The number of renewals after which a bucket is asked for a full update, because single updates may get lost.
    /// </summary>
    private const int RenewalsPerFullUpdate = 10;

    /// <summary>
    /// A bucket that has just restarted may report a user as offline who is only reconnecting after their node has
    /// failed. Such a report is ignored, and a full update is requested after this many renewals.
    /// </summary>
    private const int RenewalsAfterRestart = 2;

    private readonly Lock _lock = new();
    private readonly Dictionary<IPresenceListener, IReadOnlyList<string>> _listeners = [];
    private readonly Dictionary<string, WatchedUser> _watchedUsers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, BucketWatch> _buckets = new(StringComparer.Ordinal);

    /// <summary>Replaces the users whom a listener watches. An empty list unsubscribes the listener.</summary>
    public void Set(IPresenceListener listener, IReadOnlyList<string> users)
    {
        List<PersonPresence> known = [];

        // The listener is called under the lock, or a newer update could overtake this one.
        lock (_lock)
        {
            if (_listeners.Remove(listener, out var before))
                foreach (var user in before)
                    Remove(listener, user);
            if (users.Count > 0)
                _listeners[listener] = users;
            foreach (var user in users)
            {
                var bucket = PresenceRegion.BucketOf(user);
                if (!_watchedUsers.TryGetValue(user, out var watched))
                    _watchedUsers[user] = watched = new WatchedUser();
                if (!_buckets.TryGetValue(bucket, out var bucketWatch))
                    _buckets[bucket] = bucketWatch = new BucketWatch();
                if (bucketWatch.Users.Add(user))
                    bucketWatch.RenewedAt = null;
                watched.Listeners.Add(listener);
                if (watched.Last is { } last)
                    known.Add(last);
                else
                    bucketWatch.RenewalsUntilFullUpdate = 0;
            }
            if (known.Count > 0)
                listener.PresenceChanged(known);
        }
    }

    /// <summary>
    /// Returns the watch messages to send now: at once for a bucket whose watched users have changed, and otherwise
    /// every 2 s.
    /// </summary>
    public IReadOnlyList<PresenceWatch> DueWatches(TimeSpan now)
    {
        lock (_lock)
        {
            List<PresenceWatch> due = [];
            foreach (var (name, bucket) in _buckets)
            {
                if (bucket.RenewedAt is { } at && RoundOf(at) == RoundOf(now))
                    continue;
                bucket.RenewedAt = now;
                due.Add(
                    new PresenceWatch(name, bucket.RenewalsUntilFullUpdate > 0 ? bucket.RunId : 0, [.. bucket.Users])
                );
                bucket.RenewalsUntilFullUpdate =
                    bucket.RenewalsUntilFullUpdate > 0 ? bucket.RenewalsUntilFullUpdate - 1 : RenewalsPerFullUpdate;
            }
            foreach (var watch in due)
                if (watch.Users.Count == 0)
                    _buckets.Remove(watch.Bucket);
            return due;
        }
    }

    /// <summary>
    /// Applies a bucket's update, and notifies the listeners of the users whose presence has changed.
    /// </summary>
    public void Apply(PresenceUpdate update)
    {
        Dictionary<IPresenceListener, List<PersonPresence>> changes = [];
        lock (_lock)
        {
            if (!_buckets.TryGetValue(update.Bucket, out var bucket))
                return;
            var hasRestarted = bucket.RunId != update.BucketRunId && bucket.RunId != 0;
            bucket.RunId = update.BucketRunId;
            foreach (var presence in update.Presences)
            {
                if (!_watchedUsers.TryGetValue(presence.User, out var watched) || watched.Last == presence)
                    continue;
                if (hasRestarted && !presence.IsOnline && watched.Last is { IsOnline: true })
                {
                    bucket.RenewalsUntilFullUpdate = Math.Min(bucket.RenewalsUntilFullUpdate, RenewalsAfterRestart);
                    continue;
                }
                watched.Last = presence;
                foreach (var listener in watched.Listeners)
                {
                    if (!changes.TryGetValue(listener, out var presences))
                        changes[listener] = presences = [];
                    presences.Add(presence);
                }
            }
            foreach (var (listener, presences) in changes)
                listener.PresenceChanged(presences);
        }
    }

    /// <summary>All watches are renewed at the same moment, so that they share a batch.</summary>
    private static long RoundOf(TimeSpan time) => time.Ticks / RenewEvery.Ticks;

    private void Remove(IPresenceListener listener, string user)
    {
        if (!_watchedUsers.TryGetValue(user, out var watched))
            return;
        watched.Listeners.Remove(listener);
        if (watched.Listeners.Count > 0)
            return;
        _watchedUsers.Remove(user);
        if (_buckets.TryGetValue(PresenceRegion.BucketOf(user), out var bucket) && bucket.Users.Remove(user))
            bucket.RenewedAt = null;
    }

    private sealed class WatchedUser
    {
        public HashSet<IPresenceListener> Listeners { get; } = [];

        public PersonPresence? Last { get; set; }
    }

    private sealed class BucketWatch
    {
        public HashSet<string> Users { get; } = new(StringComparer.Ordinal);

        /// <summary>The run id in the bucket's last update; 0 before the first.</summary>
        public long RunId { get; set; }

        /// <summary>The number of renewals until the bucket is asked for a full update.</summary>
        public int RenewalsUntilFullUpdate { get; set; }

        /// <summary>When the watch was last renewed; null if it must be renewed at once.</summary>
        public TimeSpan? RenewedAt { get; set; }
    }
}

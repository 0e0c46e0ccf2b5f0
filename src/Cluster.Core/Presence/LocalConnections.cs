using Akka.Cluster;

namespace ActorCluster.Presence;

/// <summary>
/// Counts each user's connections on this node. The node announces its connected users to each
/// <see cref="PresenceBucket"/>, and this class tracks which buckets need a new announcement. Thread-safe.
/// </summary>
internal sealed class LocalConnections
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, SortedDictionary<string, int>> _connectionsByBucket = new(
        StringComparer.Ordinal
    );
    private readonly HashSet<string> _changed = new(StringComparer.Ordinal);
    private readonly HashSet<string> _grownSinceLookup = new(StringComparer.Ordinal);
    private TimeSpan _nextRepeat;
    private long _version;

    /// <summary>Records that a connection of a user has opened (+1) or closed (-1).</summary>
    public void Change(string user, int delta)
    {
        var bucket = PresenceRegion.BucketOf(user);
        lock (_lock)
        {
            if (!_connectionsByBucket.TryGetValue(bucket, out var users))
                users = _connectionsByBucket[bucket] = new SortedDictionary<string, int>(StringComparer.Ordinal);
            var count = users.GetValueOrDefault(user) + delta;
            if (count > 0)
                users[user] = count;
            else
                users.Remove(user);
            // Only a user's first and last connection change what is announced.
            if (delta > 0 ? count == 1 : count == 0)
                _changed.Add(bucket);
            if (delta > 0 && count == 1)
                _grownSinceLookup.Add(bucket);
        }
    }

    /// <summary>
    /// Announces a bucket's users if one has connected since the last lookup. The regular announcement leaves later and
    /// may take another route, so a lookup could overtake it.
    /// </summary>
    public void AnnounceBeforeLookup(string bucket, UniqueAddress self, Action<object> send)
    {
        // It is sent under the lock, or another thread's lookup could overtake it too.
        lock (_lock)
        {
            if (_grownSinceLookup.Remove(bucket))
                send(CreateAnnouncement(bucket, self));
        }
    }

    /// <summary>
    /// Returns the announcements to send now: those of buckets that have changed, and periodically all.
    /// </summary>
    public IReadOnlyList<PresenceAnnouncement> DueAnnouncements(UniqueAddress self, TimeSpan now)
    {
        lock (_lock)
        {
            if (now >= _nextRepeat)
            {
                _nextRepeat = now + (PresenceDirectory.SilenceMax / 3);
                foreach (var (bucket, users) in _connectionsByBucket)
                    if (users.Count > 0)
                        _changed.Add(bucket);
            }
            if (_changed.Count == 0)
                return [];
            var announcements = _changed
                .Order(StringComparer.Ordinal)
                .Select(bucket => CreateAnnouncement(bucket, self))
                .ToList();
            foreach (var bucket in _changed)
                if (_connectionsByBucket[bucket].Count == 0)
                    _connectionsByBucket.Remove(bucket);
            _changed.Clear();
            return announcements;
        }
    }

    /// <summary>Returns the announcement for one bucket, which may have no users.</summary>
    public PresenceAnnouncement AnnouncementFor(string bucket, UniqueAddress self)
    {
        lock (_lock)
            return CreateAnnouncement(bucket, self);
    }

    private PresenceAnnouncement CreateAnnouncement(string bucket, UniqueAddress self) =>
        new(bucket, self, ++_version, _connectionsByBucket.TryGetValue(bucket, out var users) ? [.. users.Keys] : []);
}

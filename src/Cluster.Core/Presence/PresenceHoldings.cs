using Akka.Cluster;

namespace ActorCluster.Presence;

/// <summary>Whom this node holds connected, and which buckets have not heard of it yet. Thread-safe.</summary>
internal sealed class PresenceHoldings
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, SortedDictionary<string, int>> _held = new(StringComparer.Ordinal);
    private readonly HashSet<string> _changed = new(StringComparer.Ordinal);
    private TimeSpan _nextRepeat;
    private long _version;

    /// <summary>A connection of a user began (+1) or ended (-1).</summary>
    public void Change(string user, int by)
    {
        var bucket = PresenceRegion.BucketOf(user);
        lock (_lock)
        {
            if (!_held.TryGetValue(bucket, out var users))
                users = _held[bucket] = new SortedDictionary<string, int>(StringComparer.Ordinal);
            var count = users.GetValueOrDefault(user) + by;
            if (count > 0)
                users[user] = count;
            else
                users.Remove(user);
            // Another session of a user who is here already is no news.
            if (by > 0 ? count == 1 : count == 0)
                _changed.Add(bucket);
        }
    }

    /// <summary>What is to be said now: buckets that changed, and now and then all.</summary>
    public IReadOnlyList<PresenceAnnouncement> News(UniqueAddress self, TimeSpan now)
    {
        lock (_lock)
        {
            if (now >= _nextRepeat)
            {
                _nextRepeat = now + (PresenceDirectory.SilenceMax / 3);
                foreach (var (bucket, users) in _held)
                    if (users.Count > 0)
                        _changed.Add(bucket);
            }
            if (_changed.Count == 0)
                return [];
            var news = _changed.Order(StringComparer.Ordinal).Select(bucket => Of(bucket, self)).ToList();
            foreach (var bucket in _changed)
                if (_held[bucket].Count == 0)
                    _held.Remove(bucket);
            _changed.Clear();
            return news;
        }
    }

    /// <summary>What is held of one bucket, perhaps nobody.</summary>
    public PresenceAnnouncement Answer(string bucket, UniqueAddress self)
    {
        lock (_lock)
            return Of(bucket, self);
    }

    private PresenceAnnouncement Of(string bucket, UniqueAddress self) =>
        new(bucket, self, ++_version, _held.TryGetValue(bucket, out var users) ? [.. users.Keys] : []);
}

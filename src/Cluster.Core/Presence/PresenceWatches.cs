namespace ActorCluster.Presence;

/// <summary>Who on this node watches whom, and how they were last. Knows no clock; thread-safe.</summary>
internal sealed class PresenceWatches
{
    private static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(2);

    /// <summary>After so many renewals a bucket tells everything again: news may get lost.</summary>
    private const int AllEvery = 10;

    /// <summary>A bucket that begins anew does not know who is on his way from a node that is gone: so many renewals later it does.</summary>
    private const int SureAfter = 2;

    private readonly Lock _lock = new();
    private readonly Dictionary<IPresenceListener, IReadOnlyList<string>> _listeners = [];
    private readonly Dictionary<string, Watched> _people = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Bucket> _buckets = new(StringComparer.Ordinal);

    /// <summary>Sets whom a listener watches, in place of those before; nobody ends it.</summary>
    public void Set(IPresenceListener listener, IReadOnlyList<string> users)
    {
        List<PersonPresence> known = [];
        lock (_lock) // Also while it is told, or newer news would come first.
        {
            if (_listeners.Remove(listener, out var before))
                foreach (var user in before)
                    Remove(listener, user);
            if (users.Count > 0)
                _listeners[listener] = users;
            foreach (var user in users)
            {
                var bucket = PresenceRegion.BucketOf(user);
                if (!_people.TryGetValue(user, out var watched))
                    _people[user] = watched = new Watched();
                if (!_buckets.TryGetValue(bucket, out var all))
                    _buckets[bucket] = all = new Bucket();
                if (all.Users.Add(user))
                    all.RenewedAt = null;
                watched.By.Add(listener);
                if (watched.Last is { } last)
                    known.Add(last);
                else
                    all.AllIn = 0;
            }
            if (known.Count > 0)
                listener.PresenceChanged(known);
        }
    }

    /// <summary>What buckets are to be told now: those whose people changed at once, others every 2 s.</summary>
    public IReadOnlyList<PresenceWatch> Due(TimeSpan now)
    {
        lock (_lock)
        {
            List<PresenceWatch> due = [];
            foreach (var (name, bucket) in _buckets)
            {
                if (bucket.RenewedAt is { } at && now - at < RenewEvery)
                    continue;
                bucket.RenewedAt = now;
                due.Add(new PresenceWatch(name, bucket.AllIn > 0 ? bucket.Life : 0, [.. bucket.Users]));
                bucket.AllIn = bucket.AllIn > 0 ? bucket.AllIn - 1 : AllEvery;
            }
            foreach (var watch in due)
                if (watch.Users.Count == 0)
                    _buckets.Remove(watch.Bucket);
            return due;
        }
    }

    /// <summary>Takes what a bucket says, and tells those whom it concerns.</summary>
    public void News(PresenceNews news)
    {
        Dictionary<IPresenceListener, List<PersonPresence>> told = [];
        lock (_lock)
        {
            if (!_buckets.TryGetValue(news.Bucket, out var bucket))
                return;
            var isNewBucket = bucket.Life != news.Life && bucket.Life != 0;
            bucket.Life = news.Life;
            foreach (var person in news.People)
            {
                if (!_people.TryGetValue(person.User, out var watched) || watched.Last == person)
                    continue;
                if (isNewBucket && !person.IsOnline && watched.Last is { IsOnline: true })
                {
                    bucket.AllIn = Math.Min(bucket.AllIn, SureAfter);
                    continue;
                }
                watched.Last = person;
                foreach (var listener in watched.By)
                {
                    if (!told.TryGetValue(listener, out var people))
                        told[listener] = people = [];
                    people.Add(person);
                }
            }
            foreach (var (listener, people) in told)
                listener.PresenceChanged(people);
        }
    }

    private void Remove(IPresenceListener listener, string user)
    {
        if (!_people.TryGetValue(user, out var watched))
            return;
        watched.By.Remove(listener);
        if (watched.By.Count > 0)
            return;
        _people.Remove(user);
        if (_buckets.TryGetValue(PresenceRegion.BucketOf(user), out var bucket) && bucket.Users.Remove(user))
            bucket.RenewedAt = null;
    }

    private sealed class Watched
    {
        public HashSet<IPresenceListener> By { get; } = [];

        public PersonPresence? Last { get; set; }
    }

    private sealed class Bucket
    {
        public HashSet<string> Users { get; } = new(StringComparer.Ordinal);

        /// <summary>Of the bucket that was heard last; 0 for none.</summary>
        public long Life { get; set; }

        /// <summary>So many renewals on it is asked to tell everything.</summary>
        public int AllIn { get; set; }

        /// <summary>Null: it is to be told at once.</summary>
        public TimeSpan? RenewedAt { get; set; }
    }
}

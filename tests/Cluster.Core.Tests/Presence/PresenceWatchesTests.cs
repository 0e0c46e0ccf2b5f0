using ActorCluster.Presence;

namespace ActorCluster.Tests.Presence;

/// <summary>What a node asks the buckets, and whom it tells what.</summary>
public class PresenceWatchesTests
{
    private static readonly string s_bucket = PresenceRegion.BucketOf("ann");
    private static readonly string s_other = Enumerable
        .Range(0, 100_000)
        .Select(i => $"u{i}")
        .First(user => PresenceRegion.BucketOf(user) == s_bucket);
    private readonly PresenceWatches _watches = new();
    private TimeSpan _now = TimeSpan.FromHours(1);

    [Fact]
    public void Whoever_watches_somebody_again_or_later_is_told_how_he_is()
    {
        var (first, second) = (new Listener(), new Listener());
        _watches.Set(first, ["ann"]);
        Assert.Equal(0, Due().BucketRunId);
        Say(1, new PersonPresence("ann", true));
        _watches.Set(first, ["ann", s_other]);
        Assert.Equal(0, Due().BucketRunId); // The bucket is to tell everything: of ann nothing is remembered.
        _watches.Set(second, ["ann"]);
        Say(1, new PersonPresence("ann", true), new PersonPresence(s_other, false));
        _watches.Set(new Listener(), []);
        _watches.Set(second, ["ann"]);
        Assert.Equal(["ann True", "ann True", $"{s_other} False"], first.Told);
        Assert.Equal(["ann True", "ann True"], second.Told);
    }

    [Fact]
    public void News_that_got_lost_are_asked_for_within_seconds()
    {
        var listener = new Listener();
        _watches.Set(listener, ["ann"]);
        Due();
        Say(1, new PersonPresence("ann", true));
        Assert.Equal([1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 0, 1], Enumerable.Range(0, 12).Select(_ => Due().BucketRunId));
    }

    [Fact]
    public void Nobody_seems_gone_because_his_bucket_begins_anew()
    {
        var listener = new Listener();
        _watches.Set(listener, ["ann"]);
        Due();
        Say(1, new PersonPresence("ann", true));
        Due();
        Say(2, new PersonPresence("ann", false)); // On her way from a node that is gone.
        Assert.Equal(["ann True"], listener.Told);
        Assert.Equal([2, 2, 0], Enumerable.Range(0, 3).Select(_ => Due().BucketRunId));
        Say(2, new PersonPresence("ann", false));
        Assert.Equal(["ann True", "ann False"], listener.Told);
    }

    private PresenceWatch Due() => Assert.Single(_watches.DueWatches(_now += TimeSpan.FromSeconds(2)));

    private void Say(long life, params PersonPresence[] people) =>
        _watches.Apply(new PresenceUpdate(s_bucket, life, people));

    private sealed class Listener : IPresenceListener
    {
        public List<string> Told { get; } = [];

        public void PresenceChanged(IReadOnlyList<PersonPresence> people) =>
            Told.AddRange(people.Select(p => $"{p.User} {p.IsOnline}"));
    }
}

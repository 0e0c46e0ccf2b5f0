using System.Collections.Immutable;
using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>An immutable view of the streams that are sent in a room, built from Janus's events.</summary>
/// <param name="Feeds">
/// For each sending connection (feed), the id (<c>mid</c>) of the SDP media section for each kind of media that it
/// sends.
/// </param>
internal sealed record RoomFeeds(ImmutableDictionary<string, ImmutableDictionary<MediaKind, string>> Feeds)
{
    public static readonly RoomFeeds Empty = new(
        ImmutableDictionary.Create<string, ImmutableDictionary<MediaKind, string>>(StringComparer.Ordinal)
    );

    /// <summary>
    /// Each participant's streams, with their ids in Janus. A user who has reconnected may briefly have two feeds, of
    /// which only the newer counts.
    /// </summary>
    public ImmutableSortedDictionary<MediaStream, FeedStream> Streams { get; } = NewestStreams(Feeds);

    /// <summary>
    /// Returns the view after an event. Publishers for which <paramref name="isCurrentFeed"/> is false are ignored.
    /// </summary>
    public RoomFeeds Apply(JsonElement eventData, Func<string, bool> isCurrentFeed)
    {
        var feeds = Feeds;
        foreach (var sender in eventData.Items("publishers"))
        {
            if (sender.Text("id") is { } feed && isCurrentFeed(feed))
                feeds = feeds.SetItem(feed, Read(sender));
        }
        foreach (var end in (string[])["unpublished", "leaving", "kicked"])
        {
            if (eventData.Text(end) is { } feed)
                feeds = feeds.Remove(feed);
        }
        return feeds == Feeds ? this : new(feeds);
    }

    public static bool TryReadKind(string? description, out MediaKind kind) =>
        Enum.TryParse(description, out kind) && Enum.IsDefined(kind);

    private static ImmutableDictionary<MediaKind, string> Read(JsonElement sender)
    {
        var streams = ImmutableDictionary<MediaKind, string>.Empty;
        foreach (var stream in sender.Items("streams"))
        {
            if (
                stream.Member("disabled").ValueKind != JsonValueKind.True
                && stream.Text("mid") is { } mid
                && TryReadKind(stream.Text("description"), out var kind)
            )
                streams = streams.SetItem(kind, mid);
        }
        return streams;
    }

    private static ImmutableSortedDictionary<MediaStream, FeedStream> NewestStreams(
        ImmutableDictionary<string, ImmutableDictionary<MediaKind, string>> feeds
    )
    {
        var newest = new Dictionary<string, (long Number, string Feed)>(StringComparer.Ordinal);
        foreach (var feed in feeds.Keys)
        {
            if (
                FeedName.TryRead(feed, out var name, out var number)
                && (!newest.TryGetValue(name, out var other) || other.Number < number)
            )
                newest[name] = (number, feed);
        }
        var order = Comparer<MediaStream>.Create(
            (a, b) =>
                string.CompareOrdinal(a.Person, b.Person) is var names and not 0 ? names : a.Kind.CompareTo(b.Kind)
        );
        return newest
            .SelectMany(
                user => feeds[user.Value.Feed],
                (user, section) =>
                    KeyValuePair.Create(
                        new MediaStream(user.Key, section.Key),
                        new FeedStream(user.Value.Feed, section.Value)
                    )
            )
            .ToImmutableSortedDictionary(order);
    }
}

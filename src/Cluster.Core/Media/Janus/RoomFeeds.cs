using System.Collections.Immutable;
using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>Who sends what in a room, as Janus tells it to everybody there.</summary>
/// <param name="Feeds">Streams of each connection by which something comes in.</param>
internal sealed record RoomFeeds(ImmutableDictionary<string, ImmutableDictionary<MediaKind, string>> Feeds)
{
    public static readonly RoomFeeds Empty = new(
        ImmutableDictionary.Create<string, ImmutableDictionary<MediaKind, string>>(StringComparer.Ordinal)
    );

    /// <summary>What each person sends, and where. While a former connection of somebody ends, his newest counts.</summary>
    public ImmutableSortedDictionary<MediaStream, FeedStream> Streams { get; } = Newest(Feeds);

    /// <summary>The same after an event. What is said of connections that the room does not have is passed over.</summary>
    public RoomFeeds Apply(JsonElement told, Func<string, bool> isOurs)
    {
        var feeds = Feeds;
        foreach (var sender in told.Items("publishers"))
        {
            if (sender.Text("id") is { } feed && isOurs(feed))
                feeds = feeds.SetItem(feed, Read(sender));
        }
        foreach (var end in (string[])["unpublished", "leaving", "kicked"])
        {
            if (told.Text(end) is { } feed)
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

    private static ImmutableSortedDictionary<MediaStream, FeedStream> Newest(
        ImmutableDictionary<string, ImmutableDictionary<MediaKind, string>> feeds
    )
    {
        var newest = new Dictionary<string, (long Number, string Feed)>(StringComparer.Ordinal);
        foreach (var feed in feeds.Keys)
        {
            if (
                FeedName.TryRead(feed, out var person, out var number)
                && (!newest.TryGetValue(person, out var other) || other.Number < number)
            )
                newest[person] = (number, feed);
        }
        var order = Comparer<MediaStream>.Create(
            (a, b) =>
                string.CompareOrdinal(a.Person, b.Person) is var names and not 0 ? names : a.Kind.CompareTo(b.Kind)
        );
        return newest
            .SelectMany(of =>
                feeds[of.Value.Feed]
                    .Select(s =>
                        KeyValuePair.Create(new MediaStream(of.Key, s.Key), new FeedStream(of.Value.Feed, s.Value))
                    )
            )
            .ToImmutableSortedDictionary(order);
    }
}

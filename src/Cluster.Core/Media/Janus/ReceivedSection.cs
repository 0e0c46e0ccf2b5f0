using System.Collections.Immutable;
using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>A media section of a connection by which somebody receives.</summary>
/// <param name="Mid">Its name there.</param>
/// <param name="Source">Where Janus has what it carries.</param>
/// <param name="Stream">What that is.</param>
internal readonly record struct ReceivedSection(string Mid, FeedStream Source, MediaStream Stream)
{
    /// <summary>Those that carry something.</summary>
    public static ImmutableArray<ReceivedSection> ReadAll(JsonElement told) =>
        [.. told.Items("streams").Select(Read).OfType<ReceivedSection>()];

    private static ReceivedSection? Read(JsonElement section) =>
        section.Text("mid") is { } mid
        && section.Text("feed_id") is { } feed
        && section.Text("feed_mid") is { } from
        && StreamOf(feed, section.Text("feed_description")) is { } stream
            ? new(mid, new(feed, from), stream)
            : null;

    private static MediaStream? StreamOf(string feed, string? description) =>
        RemotePublisher.Is(feed) ? RemotePublisher.StreamOf(description)
        : FeedName.TryRead(feed, out var person, out _) && RoomFeeds.TryReadKind(description, out var kind)
            ? new MediaStream(person, kind)
        : null;
}

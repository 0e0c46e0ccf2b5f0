using System.Collections.Immutable;
using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>A media section of a participant's receiving connection.</summary>
/// <param name="Mid">The section's <c>mid</c> in that connection.</param>
/// <param name="Source">The stream in Janus that the section carries.</param>
/// <param name="Stream">That stream's sender and kind.</param>
internal readonly record struct ReceivedSection(string Mid, FeedStream Source, MediaStream Stream)
{
    /// <summary>Parses the sections in a subscription reply, and leaves out those that carry no stream.</summary>
    public static ImmutableArray<ReceivedSection> ReadAll(JsonElement reply) =>
        [.. reply.Items("streams").Select(Read).OfType<ReceivedSection>()];

    private static ReceivedSection? Read(JsonElement section) =>
        section.Text("mid") is { } mid
        && section.Text("feed_id") is { } feed
        && section.Text("feed_mid") is { } feedMid
        && StreamOf(feed, section.Text("feed_description")) is { } stream
            ? new(mid, new(feed, feedMid), stream)
            : null;

    private static MediaStream? StreamOf(string feed, string? description)
    {
        if (RemotePublisher.IsRemoteFeed(feed))
            return RemotePublisher.StreamOf(description);
        if (FeedName.TryRead(feed, out var user, out _) && RoomFeeds.TryReadKind(description, out var kind))
            return new MediaStream(user, kind);
        return null;
    }
}

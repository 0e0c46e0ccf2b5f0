using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Feed;

/// <summary>
/// Gets every committed event of all rooms and conferences, at least once and in each room's order. Add it with
/// <c>WithFeedHandler</c>. An instance is created for each event, in its own scope and with constructor injection.
/// </summary>
public interface IFeedHandler
{
    /// <summary>Handles one event. If it throws or takes too long, it is called again with the same event, and its room waits.</summary>
    /// <param name="feedEvent">The event. Use <see cref="FeedEvent.Id"/> to recognize one that comes again.</param>
    /// <param name="cancel">Cancelled when the time limit has passed, when an operator skips the event, or when the feed moves to another node.</param>
    Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel);
}

/// <summary>A committed event.</summary>
/// <param name="Room">The room, as <see cref="IChatRooms"/> takes it, or a conference; <see cref="RoomName"/> tells which.</param>
/// <param name="Entry">The event. A message reads as it does now: if it was edited or deleted since, its first text is gone.</param>
public sealed record FeedEvent(string Room, RoomEntry Entry)
{
    /// <summary>The same event with the details of a conference; null in a chat room.</summary>
    public ConferenceEntry? Conference { get; init; }

    /// <summary>The same in every delivery of this event. It also serves as the idempotency key of a message that answers it.</summary>
    public Guid Id => IdFor("");

    /// <summary>What <see cref="Entry"/> was made from; null if the application has made this object.</summary>
    internal RoomEvent? Source { get; private init; }

    /// <summary>Compares the public properties.</summary>
    public bool Equals(FeedEvent? other) =>
        other is not null && Room == other.Room && Entry == other.Entry && Conference == other.Conference;

    /// <inheritdoc />
    public override int GetHashCode() => HashCode.Combine(Room, Entry, Conference);

    internal static FeedEvent Of(string room, RoomItem item) =>
        new(room, RoomEntry.From(item))
        {
            Conference = ConferenceKey.Is(room) ? ConferenceEntry.From(item) : null,
            Source = item.Event,
        };

    internal Guid IdFor(string user) => IdOf(Room, Entry.Seq, Entry.At.ToUnixTimeMilliseconds(), user);

    /// <summary>The time is part of it, because a database that was restored gives the same sequence numbers to other events.</summary>
    internal static Guid IdOf(string room, long seq, long atUnixMs, string user)
    {
        var identity = string.Create(CultureInfo.InvariantCulture, $"{room}\n{seq}\n{atUnixMs}\n{user}");
        return new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(identity)).AsSpan(0, 16));
    }
}

/// <summary>How a feed handler runs.</summary>
public sealed class FeedOptions
{
    /// <summary>How many events of different rooms are handled at once, 1 to 256; 4 by default.</summary>
    public int Concurrency { get; set; } = 4;

    /// <summary>The time limit of one call, 10 ms to 1 hour; 30 s by default.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether a handler with a new name begins with the oldest stored event. By default it begins with the next event.</summary>
    public bool FromBeginning { get; set; }

    internal IEnumerable<string> Faults()
    {
        if (Concurrency is < 1 or > 256)
            yield return $"Concurrency is {Concurrency}; give 1 to 256.";
        if (Timeout < TimeSpan.FromMilliseconds(10) || Timeout > TimeSpan.FromHours(1))
            yield return $"Timeout is {Timeout}; give 10 ms to 1 hour.";
    }
}

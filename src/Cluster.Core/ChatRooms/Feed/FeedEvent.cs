using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Feed;

/// <summary>A committed event.</summary>
/// <param name="Room">
/// The room, in the form that <see cref="IChatRooms"/> accepts, or a conference. Use <see cref="RoomName"/> to tell
/// them apart.
/// </param>
/// <param name="Entry">
/// The event. A message has its current content: if it has since been edited or deleted, its original text is gone.
/// </param>
public sealed record FeedEvent(string Room, RoomEntry Entry)
{
    /// <summary>The same event with the details of a conference; null in a chat room.</summary>
    public ConferenceEntry? Conference { get; init; }

    /// <summary>
    /// An id that is the same in every delivery of this event. It can serve as the idempotency key of a message that
    /// replies to the event.
    /// </summary>
    public Guid Id => IdFor("");

    /// <summary>
    /// The stored event that <see cref="Entry"/> was made from, or null if the application created this object.
    /// </summary>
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

    /// <summary>
    /// Derives an event's id. The time is included, because a restored database gives the same sequence numbers to
    /// other events.
    /// </summary>
    internal static Guid IdOf(string room, long seq, long atUnixMs, string user)
    {
        var identity = string.Create(CultureInfo.InvariantCulture, $"{room}\n{seq}\n{atUnixMs}\n{user}");
        return new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(identity)).AsSpan(0, 16));
    }
}

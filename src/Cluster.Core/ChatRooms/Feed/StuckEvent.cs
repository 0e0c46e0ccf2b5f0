using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Entities;

namespace ActorCluster.Feed;

/// <summary>
/// An event that a feed handler has failed to handle, and that therefore blocks the later events of its room.
/// </summary>
/// <param name="Position">The event's journal position (<c>ordering</c>).</param>
/// <param name="Id">The event's <see cref="FeedEvent.Id"/>.</param>
/// <param name="Room">The event's room, as it is shown to operators.</param>
/// <param name="Seq">The event's sequence number.</param>
/// <param name="Since">When the first attempt failed.</param>
/// <param name="Attempts">The number of failed attempts.</param>
/// <param name="Cause">The last exception's type, a colon, and its message.</param>
internal sealed record StuckEvent(
    long Position,
    Guid Id,
    string Room,
    long Seq,
    DateTimeOffset Since,
    int Attempts,
    string Cause
)
{
    private const int AttemptsBeforeWarning = 3;
    private const int MaxCauseLength = 300;

    /// <summary>Whether the event has failed too often for the failure to be transient.</summary>
    public bool IsLasting => Attempts >= AttemptsBeforeWarning;

    /// <summary>
    /// Returns the state after one more failure. <paramref name="before"/> is null for the first failure.
    /// </summary>
    public static StuckEvent AfterFailure(StuckEvent? before, FeedRow row, Exception cause, DateTimeOffset now) =>
        new(
            row.Position,
            FeedEvent.IdOf(row.Room!, row.Seq, row.AtUnixMs, user: ""),
            ShownRoom(row.Room!) + (row.EntityItem is { Content.IsDeletion: true } ? " (deletion)" : ""),
            row.Seq,
            before?.Since ?? now,
            (before?.Attempts ?? 0) + 1,
            OneLine.Sanitize($"{cause.GetType().Name}: {cause.Message}", MaxCauseLength)
        );

    /// <summary>
    /// Returns the node's warning about this event. Warnings are publicly visible, so it contains neither the room nor
    /// the exception's message. It also leaves out the number of attempts: a warning is logged whenever its text
    /// changes, so every attempt would cause a log line.
    /// </summary>
    public string Warning(string handler) =>
        $"Feed handler {handler} has been failing with {Cause.Split(':')[0]} since {Since.UtcDateTime:u} "
        + $"at event {Id} (seq {Seq}), and later events of its room or entity are waiting. "
        + "'actorcluster feed' shows all stuck events with room, attempts and cause, and can retry or skip them.";

    /// <summary>
    /// Returns the room's name for operators, who must not see the participants of a direct conversation.
    /// </summary>
    private static string ShownRoom(string room) =>
        EntityKind.IsKey(room) ? EntityKind.PersistenceIdOf(room)
        : RoomKey.KindOf(room) == RoomKind.Direct ? "direct"
        : RoomJournal.IdOf(room);
}

using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Rooms;

namespace ActorCluster.Feed;

/// <summary>An event for which a handler has failed, and for which its room waits.</summary>
/// <param name="Position">Its <c>ordering</c>.</param>
/// <param name="Id">Its <see cref="FeedEvent.Id"/>.</param>
/// <param name="Room">Its room, as operators see it.</param>
/// <param name="Seq">Its sequence number.</param>
/// <param name="Since">When the first attempt failed.</param>
/// <param name="Attempts">How many have failed.</param>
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
    private const int CauseCharactersMax = 300;

    /// <summary>Whether it has failed too often to be passing trouble.</summary>
    public bool IsLasting => Attempts >= AttemptsBeforeWarning;

    /// <summary>The state after one more failure.</summary>
    public static StuckEvent After(StuckEvent? before, FeedRow row, Exception cause, DateTimeOffset now) =>
        new(
            row.Position,
            FeedEvent.IdOf(row.Room!, row.Seq, row.AtUnixMs, user: ""),
            ShownRoom(row.Room!),
            row.Seq,
            before?.Since ?? now,
            (before?.Attempts ?? 0) + 1,
            OneLine.Of($"{cause.GetType().Name}: {cause.Message}", CauseCharactersMax)
        );

    /// <summary>
    /// The node's finding. Findings are public, so it has neither the room nor the exception's message. Each new text
    /// is logged, so it has no count of attempts.
    /// </summary>
    public string Warning(string handler) =>
        $"Feed handler {handler} fails with {Cause.Split(':')[0]} since {Since.UtcDateTime:u} at event {Id} (seq {Seq}), "
        + "and later events of its room wait. 'actorcluster feed' shows all stuck events with room, attempts and cause, "
        + "and can retry or skip them.";

    /// <summary>Operators are not told who talks to whom.</summary>
    private static string ShownRoom(string room) =>
        RoomKey.KindOf(room) == RoomKind.Direct ? "direct" : RoomJournal.IdOf(room);
}

using ActorCluster.ChatRooms;

namespace ActorCluster.UserData;

/// <summary>
/// The pure rules for what the erasure of a user removes from an event. A room that replays its events does not depend
/// on the removed parts.
/// </summary>
internal static class ErasureRules
{
    /// <summary>
    /// Returns the commands that make a room delete the user's message or reactions. The room does this itself, so that
    /// its clients and the feed are notified.
    /// </summary>
    public static IEnumerable<RoomCommand> CommandsFor(UserRow row, string user) =>
        row.Stored.Event switch
        {
            SaidEvent { IsDeleted: false } posted when posted.User == user => [Deletion(row.Seq)],
            SaidEvent posted => posted
                .Reactions.Where(reaction => reaction.Users.Contains(user))
                .Select(reaction => Withdrawal(user, row.Seq, reaction.Emoji)),
            _ => [],
        };

    public static DeleteCommand Deletion(long seq) => new("", seq) { IsAdmin = true };

    public static ReactCommand Withdrawal(string user, long seq, string emoji) =>
        new(user, seq, emoji, IsOff: true) { IsAdmin = true };

    /// <summary>Returns the event without the user's content, or null if there is nothing to remove.</summary>
    public static StoredEvent? Redact(StoredEvent stored, string user) =>
        stored.Event switch
        {
            SaidEvent posted when posted.User != user => stored with
            {
                Event = posted.Reactions.Aggregate(posted, (message, reaction) =>
                    new ReactedEvent(user, 0, reaction.Emoji, IsOff: true).Apply(message, 0)
                ),
            },
            SaidEvent { IsDeleted: false } posted => WithRedacted(stored, new DeletedEvent("", 0).Apply(posted, 0)),
            ReactedEvent { Emoji.Length: > 0 } reacted => WithRedacted(
                stored,
                reacted with
                {
                    Emoji = "",
                    IsOff = true,
                }
            ),
            CreatedEvent created when created.Topic.Length + created.Title.Length > 0 => WithRedacted(
                stored,
                created with
                {
                    Topic = "",
                    Title = "",
                }
            ),
            ManagedEvent { Text.Length: > 0 } managed => WithRedacted(stored, managed with { Text = "" }),
            EditedEvent edited when stored.Fingerprint != 0 => WithRedacted(stored, edited),
            _ => null,
        };

    /// <summary>Returns the topic that an event gave its room, or an empty string for none.</summary>
    public static string TopicOf(RoomEvent roomEvent) =>
        roomEvent switch
        {
            CreatedEvent created => created.Topic,
            ManagedEvent { Act: RoomAct.Topic } managed => managed.Text,
            _ => "",
        };

    /// <summary>
    /// Returns whether an event belongs to the current user with this id, and is not a remnant of an erased user who
    /// had the same id. An event up to the journal position <paramref name="erasedUpTo"/> is such a remnant, unless it
    /// still has content that an erasure would have removed.
    /// </summary>
    public static bool BelongsToCurrentUser(UserRow row, string user, long erasedUpTo) =>
        row.Stored.Event is not ErasedEvent
        && row.Stored.Event.User == user
        && (row.Position > erasedUpTo || Redact(row.Stored, user) is not null);

    /// <summary>
    /// Replaces the event. The command's fingerprint is cleared too, because a short text can be guessed from it.
    /// </summary>
    private static StoredEvent WithRedacted(StoredEvent stored, RoomEvent redacted) =>
        stored with
        {
            Event = redacted,
            Fingerprint = 0,
        };
}

using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.UserData;

/// <summary>What an erasure leaves of an event. Replay does not depend on any of what it removes.</summary>
internal static class Erased
{
    /// <summary>The commands by which a room takes the user out of a message, so that its clients and the feed learn of it.</summary>
    public static IEnumerable<RoomCommand> CommandsFor(UserRow row, string user) =>
        row.Stored.Event switch
        {
            SaidEvent { IsDeleted: false } said when said.User == user =>
            [
                new DeleteCommand("", row.Seq) { IsAdmin = true },
            ],
            SaidEvent said => said
                .Reactions.Where(reaction => reaction.Users.Contains(user))
                .Select(reaction => new ReactCommand(user, row.Seq, reaction.Emoji, IsOff: true) { IsAdmin = true }),
            _ => [],
        };

    /// <summary>The row without the user's content; null if it has none.</summary>
    public static StoredEvent? Of(StoredEvent stored, string user) =>
        stored.Event switch
        {
            SaidEvent said when said.User != user => stored with
            {
                Event = said.Reactions.Aggregate(said, (message, reaction) =>
                    new ReactedEvent(user, 0, reaction.Emoji, IsOff: true).Apply(message, 0)
                ),
            },
            SaidEvent { IsDeleted: false } said => Without(stored, new DeletedEvent("", 0).Apply(said, 0)),
            ReactedEvent { Emoji.Length: > 0 } reacted => Without(stored, reacted with { Emoji = "", IsOff = true }),
            CreatedEvent created when created.Topic.Length + created.Title.Length > 0 => Without(
                stored,
                created with
                {
                    Topic = "",
                    Title = "",
                }
            ),
            ManagedEvent { Text.Length: > 0 } managed => Without(stored, managed with { Text = "" }),
            EditedEvent edited when stored.Mark != 0 => Without(stored, edited),
            _ => null,
        };

    /// <summary>The topic that an event gave its room; empty for none.</summary>
    public static string TopicOf(RoomEvent happened) =>
        happened switch
        {
            CreatedEvent created => created.Topic,
            ManagedEvent { Act: RoomAct.Topic } managed => managed.Text,
            _ => "",
        };

    /// <summary>Whether an event is the user's own, and not what is left of an earlier owner of the id.</summary>
    public static bool IsOfPresentOwner(UserRow row, string user, long erasedUpTo) =>
        row.Stored.Event is not ErasedEvent
        && row.Stored.Event.User == user
        && (row.Position > erasedUpTo || Of(row.Stored, user) is not null);

    /// <summary>What an event that came after an erasure gave the id's next owner.</summary>
    public static Gains GainsBy(RoomEvent happened, RoomKind kind, string user) =>
        happened switch
        {
            SaidEvent or CreatedEvent when kind == RoomKind.Direct => Gains.Membership,
            CreatedEvent or ConferenceEvent.Scheduled when happened.User == user => Gains.Membership | Gains.Host,
            JoinedEvent or ConferenceEvent.Waits when happened.User == user => Gains.Membership,
            BlockedEvent { IsOff: false } when happened.User == user => Gains.Block,
            _ when UserRows.TargetOf(happened) != user => Gains.None,
            ManagedEvent { Act: RoomAct.Invite }
            or ConferenceEvent.Did { Act: ConferenceAct.Invite or ConferenceAct.Admit } => Gains.Invitation,
            ConferenceEvent.Did { Act: ConferenceAct.Host } => Gains.Host,
            _ => Gains.None,
        };

    /// <summary>The command's fingerprint goes too, since a short text can be guessed from it.</summary>
    private static StoredEvent Without(StoredEvent stored, RoomEvent left) => stored with { Event = left, Mark = 0 };
}

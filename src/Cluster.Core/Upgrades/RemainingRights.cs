using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>
/// Finds the rights that an erasure of release 0.2.1 has left. That release removed a user's content, but not their
/// rights. The id may meanwhile belong to a new user, who keeps the rights that were granted after the last journal
/// position that the erasure read.
/// </summary>
internal sealed class RemainingRights(StoreAddress store, StoreReader reader, string user)
{
    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Returns the rights that an event after an erasure gave to the next user with the same id.</summary>
    public static GainedRights GainsBy(RoomEvent roomEvent, RoomKind kind, string user) =>
        roomEvent switch
        {
            SaidEvent or CreatedEvent when kind == RoomKind.Direct => GainedRights.Membership,
            CreatedEvent or ConferenceEvent.Scheduled when roomEvent.User == user => GainedRights.Membership
                | GainedRights.Host,
            JoinedEvent or ConferenceEvent.Waits when roomEvent.User == user => GainedRights.Membership,
            BlockedEvent { IsOff: false } when roomEvent.User == user => GainedRights.Block,
            ManagedEvent { Act: RoomAct.Invite } invite when invite.Whom == user => GainedRights.Invitation,
            ConferenceEvent.Did { Act: ConferenceAct.Invite or ConferenceAct.Admit } act when act.Whom == user =>
                GainedRights.Invitation,
            ConferenceEvent.Did { Act: ConferenceAct.Host } act when act.Whom == user => GainedRights.Host,
            _ => GainedRights.None,
        };

    /// <summary>
    /// Returns the command that removes only the rights that the id had in a room at a given journal position.
    /// </summary>
    /// <returns>
    /// Null if the room was created later, or if its events up to that position have expired, so that the rights at
    /// that time cannot be determined.
    /// </returns>
    public async Task<EraseCommand?> CommandForAsync(string room, long position)
    {
        var id = RoomJournal.IdOf(room);

        // The "+ 0" keeps the database from choosing the index on "ordering".
        var last = new StoreStatement(
            $"""
            SELECT coalesce(max(sequence_number), 0) FROM {_journal}
            WHERE persistence_id = @id AND ordering + 0 <= @position
            """,
            ("id", id),
            ("position", position)
        );
        if (await reader.ReadAsync(last, row => row.GetInt64(0)).ConfigureAwait(false) is not [> 0 and var upTo])
            return null;

        var kind = RoomKey.KindOf(room);
        var onlyRelevant =
            kind == RoomKind.Direct
                ? ""
                : $"AND manifest <> '{RoomWire.Message}' AND {store.Sql.HasBytes("message", "user")}";
        var later = new StoreStatement(
            $"""
            SELECT manifest, message FROM {_journal} WHERE persistence_id = @id AND sequence_number > @upTo
            {onlyRelevant}
            """,
            ("id", id),
            ("upTo", upTo),
            ("user", Encoding.UTF8.GetBytes(user))
        );
        return await reader
            .RunAsync(later, async rows =>
            {
                var kept = GainedRights.None;
                while (await rows.ReadAsync().ConfigureAwait(false))
                {
                    var stored = EventRow.At(rows, 0).DecodeUnlessDamaged();
                    if (stored is not null)
                        kept |= GainsBy(stored.Event, kind, user);
                }

                return new EraseCommand(user) { UpTo = upTo, Kept = kept };
            })
            .ConfigureAwait(false);
    }
}

using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>A room event as its row of the journal stores it. The sequence number is a column of that row.</summary>
/// <param name="Event">The event.</param>
/// <param name="AtUnixMs">When the room's actor decided on the event.</param>
/// <param name="Command">
/// The id of the command that caused the event, by which a retry is recognized; the default value for none.
/// </param>
/// <param name="Members">The number of members after the event; null in rows that an upgrade has taken over.</param>
internal sealed record StoredEvent(RoomEvent Event, long AtUnixMs, CommandId Command, int? Members) : JournalEvent
{
    /// <summary>
    /// The number of messages up to this event, from which unread counts are computed; null in rows that do not record
    /// it.
    /// </summary>
    public long? Messages { get; init; }

    /// <summary>
    /// The <see cref="RoomCommand.Fingerprint"/> of the command; 0 if there is none, or it was removed.
    /// </summary>
    public uint Fingerprint { get; init; }

    /// <summary>Where an imported event came from; null for others. Feeds skip imported events.</summary>
    public ImportMark? Import { get; init; }

    /// <summary>The changes that the event makes to users' lists of rooms. They are not serialized.</summary>
    public IReadOnlyList<MemberChange> Changes { get; init; } = [];

    /// <summary>
    /// The files that the event deletes, whose contents are removed after the commit. They are not serialized.
    /// </summary>
    public IReadOnlyList<RoomFile> DeletedFiles { get; init; } = [];

    public override RoomItem ToItem(long seq) => new(seq, Event, AtUnixMs) { MembersAfter = Members };
}

/// <summary>The origin of an imported event.</summary>
/// <param name="Source">A hash of the room in the archive; never 0.</param>
/// <param name="Id">The entry's id there; 0 for an event that the import has added.</param>
internal readonly record struct ImportMark(uint Source, long Id)
{
    /// <summary>The source of events from another cluster. Those of archives are odd.</summary>
    private const uint Transferred = 2;

    /// <summary>The notices of the event that the other cluster had not sent. They are sent here.</summary>
    public PendingNotices Pending => Source == Transferred ? (PendingNotices)Id : PendingNotices.None;

    /// <summary>
    /// Returns an event's mark in the next cluster. A notice that was sent never becomes pending again.
    /// </summary>
    public static ImportMark AfterTransfer(ImportMark? mark, PendingNotices pending) =>
        mark is { Source: not Transferred } imported
            ? imported
            : new(Transferred, (long)(pending & (mark?.Pending ?? pending)));
}

/// <summary>The kinds of feed handlers that get a message only after a delay. The values are stored.</summary>
[Flags]
internal enum PendingNotices
{
    None = 0,
    Missed = 1,
    Unread = 2,
}

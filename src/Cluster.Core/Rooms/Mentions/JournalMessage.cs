namespace ActorCluster.Rooms;

/// <summary>A message as its row of the journal reads now.</summary>
/// <param name="Position">Its <c>ordering</c>.</param>
/// <param name="Id">The id of its room's journal.</param>
/// <param name="Item">The message.</param>
internal sealed record JournalMessage(long Position, string Id, RoomItem Item)
{
    public SaidEvent Said => (SaidEvent)Item.Event;

    /// <summary>The sequence number of the event that gave it its text.</summary>
    public long WrittenAt => Math.Max(Item.Seq, Said.EditedBy);
}

/// <summary>A message mentions a user.</summary>
internal readonly record struct Mention(JournalMessage Message, string User);

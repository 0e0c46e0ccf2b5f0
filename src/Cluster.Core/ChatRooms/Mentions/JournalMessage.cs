namespace ActorCluster.ChatRooms;

/// <summary>A message in its current state, with its location in the journal.</summary>
/// <param name="Position">The row's position in the journal (the column <c>ordering</c>).</param>
/// <param name="Id">The room's persistence id.</param>
/// <param name="Item">The message.</param>
internal sealed record JournalMessage(long Position, string Id, RoomItem Item)
{
    public SaidEvent Content => (SaidEvent)Item.Event;

    /// <summary>The sequence number of the event that last set the message's text.</summary>
    public long TextSeq => Math.Max(Item.Seq, Content.EditedBy);
}

/// <summary>A mention of a user in a message.</summary>
internal readonly record struct Mention(JournalMessage Message, string User);

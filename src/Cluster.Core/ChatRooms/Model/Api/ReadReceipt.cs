namespace ActorCluster.ChatRooms;

/// <summary>How far a member has read a room.</summary>
/// <param name="User">The member's id.</param>
/// <param name="Read">The sequence number up to which they have read.</param>
public sealed record ReadReceipt(string User, long Read)
{
    /// <summary>Larger rooms have no receipts, whose traffic grows with the square of the members.</summary>
    internal const int MembersMax = 20;
}

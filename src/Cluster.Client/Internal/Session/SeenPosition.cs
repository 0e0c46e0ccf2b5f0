namespace ActorCluster.Client;

/// <summary>What the user had seen of a room when they gave a command.</summary>
/// <param name="Seq">The cursor.</param>
/// <param name="At">The time of its item in Unix milliseconds; 0 if the client has not seen that item.</param>
internal sealed record SeenPosition(long Seq, long At)
{
    /// <summary>A cursor without an item may still stand on the tombstone of the name's previous room.</summary>
    internal long SeqInRoom => At > 0 ? Seq : Seq + 1;
}

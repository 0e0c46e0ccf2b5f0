namespace ActorCluster.Rooms;

/// <summary>What a room is beside its members, for snapshots.</summary>
/// <param name="IsOwned">It has owners.</param>
/// <param name="IsClosed">Nobody speaks in it or joins it.</param>
/// <param name="Banned">Who cannot come back, in ordinal order.</param>
/// <param name="Invited">Who may join, in ordinal order.</param>
internal sealed record RoomCharter(bool IsOwned, bool IsClosed, IReadOnlyList<string> Banned, IReadOnlyList<string> Invited)
{
    /// <summary>As rooms were before there were owners.</summary>
    public static readonly RoomCharter None = new(false, false, [], []);
}

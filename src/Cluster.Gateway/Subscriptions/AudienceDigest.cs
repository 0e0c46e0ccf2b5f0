using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>
/// A summary of consecutive events about a webinar's audience, which a subscription has read but not yet sent to its
/// client.
/// </summary>
/// <param name="From">The sequence number of the first event.</param>
/// <param name="Since">The monotonic time at which the subscription read the first event.</param>
internal sealed record AudienceDigest(long From, TimeSpan Since)
{
    private static readonly TimeSpan s_delayMin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_delayMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_delayPerMember = TimeSpan.FromMilliseconds(100);

    /// <summary>The sequence number of the last event.</summary>
    public long Seq { get; private init; }

    /// <summary>The time of the last event.</summary>
    public long AtUnixMs { get; private init; }

    private int Joined { get; init; }

    private int Left { get; init; }

    private int Members { get; init; }

    /// <summary>
    /// The monotonic time at which to send the digest. The delay grows with the audience, because a single join matters
    /// less in a large one. So a client's traffic hardly depends on the audience's size.
    /// </summary>
    public TimeSpan DueAt =>
        Since + TimeSpan.FromTicks(Math.Clamp(Members * s_delayPerMember.Ticks, s_delayMin.Ticks, s_delayMax.Ticks));

    public AudienceDigest With(RoomItem item) =>
        this with
        {
            Seq = item.Seq,
            AtUnixMs = item.AtUnixMs,
            Joined = Joined + (item.Event is JoinedEvent ? 1 : 0),
            Left = Left + (item.Event is LeftEvent ? 1 : 0),
            Members = item.MembersAfter ?? Members,
        };

    public byte[] Encode() => ServerFrames.Digest(From, Seq, Joined, Left, Members, AtUnixMs);
}

using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>A run of events about a webinar's audience, which a stream has passed and not yet told its client.</summary>
/// <param name="From">The sequence number of the first.</param>
/// <param name="Since">When the stream passed it.</param>
internal sealed record AudienceDigest(long From, TimeSpan Since)
{
    private static readonly TimeSpan s_heldMin = TimeSpan.FromSeconds(2),
        s_heldMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_heldPerMember = TimeSpan.FromMilliseconds(100);

    public long Seq { get; private init; }

    public long AtUnixMs { get; private init; }

    private int Joined { get; init; }

    private int Left { get; init; }

    private int Members { get; init; }

    /// <summary>The larger the audience, the less one more means. So a client's bytes hardly grow with its size.</summary>
    public TimeSpan DueAt =>
        Since + TimeSpan.FromTicks(Math.Clamp(Members * s_heldPerMember.Ticks, s_heldMin.Ticks, s_heldMax.Ticks));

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

using ActorCluster.Hosting;

namespace ActorCluster.ChatRooms;

/// <summary>A room's reply to a command.</summary>
/// <param name="Refusal">
/// The reason for a rejection. <see cref="RoomRefusal.None"/> means that the command took effect, now or earlier.
/// </param>
/// <param name="Seq">
/// The sequence number of the command's event, or of the existing join if a member joins again. It is 0 if the command
/// was rejected or had no effect.
/// </param>
/// <param name="Members">The number of members as of <see cref="Head"/>.</param>
public sealed record RoomReply(RoomRefusal Refusal, long Seq, int Members)
{
    /// <summary>The sequence number as of which <see cref="Members"/> is counted.</summary>
    public long Head { get; init; } = Seq;

    /// <summary>
    /// For a join: the sequence number at which the user's current membership began. It is 0 if this is the reply to a
    /// retry and the user is no longer a member.
    /// </summary>
    public long Since { get; init; } = Seq;

    /// <summary>With <see cref="RoomRefusal.Filtered"/>: the filter's reason, for the user. Otherwise null.</summary>
    public string? Reason { get; init; }

    /// <summary>
    /// With <see cref="RoomRefusal.Waiting"/>: when the conference opens, if it has not yet. Otherwise null.
    /// </summary>
    public DateTimeOffset? Starts { get; init; }

    /// <summary>
    /// For a join: the first event that the user may read; 0 for the room's first. Applications never receive it.
    /// </summary>
    internal long ReadsFrom { get; init; }

    /// <summary>Further information about a join. Applications never receive it.</summary>
    internal ReplyRemark Remark { get; init; }

    /// <summary>Returns this reply, unless it is a rejection.</summary>
    /// <exception cref="RejectedException">It is a rejection.</exception>
    public RoomReply ThrowIfRejected() =>
        Refusal == RoomRefusal.None ? this : throw new RejectedException($"{Refusal}", Reason);
}

/// <summary>Further information in the reply to a join. The numbers are sent between nodes.</summary>
internal enum ReplyRemark
{
    None,

    /// <summary>The user was already a member, so nothing was stored.</summary>
    AlreadyIn,

    /// <summary>The user is waiting in a lobby, and no host is present.</summary>
    HostAway,
}

namespace ActorCluster.ChatRooms;

/// <summary>Answer to a command.</summary>
/// <param name="Refusal">None: it took effect, or had before.</param>
/// <param name="Seq">Sequence of the effect; of the first join when joining again; 0 when refused or when nobody left.</param>
/// <param name="Members">How many members there are after <see cref="Head"/>.</param>
public sealed record RoomReply(RoomRefusal Refusal, long Seq, int Members)
{
    /// <summary>Sequence up to which members are counted.</summary>
    public long Head { get; init; } = Seq;

    /// <summary>
    /// For a join: the sequence number at which the user's current membership began. It is 0 if this reply answers a retry and
    /// the user is no longer a member.
    /// </summary>
    public long Since { get; init; } = Seq;

    /// <summary>With <see cref="RoomRefusal.Filtered"/>: the filter's reason, for the user. Otherwise null.</summary>
    public string? Reason { get; init; }

    /// <summary>With <see cref="RoomRefusal.Waiting"/>: when the conference opens, if it has not yet. Otherwise null.</summary>
    public DateTimeOffset? Starts { get; init; }

    /// <summary>With a join: the first event that the user may read; 0 for the room's first. Programs are never given it.</summary>
    internal long ReadsFrom { get; init; }

    /// <summary>Programs are never given it.</summary>
    internal ReplyRemark Remark { get; init; }
}

/// <summary>What a reply to a join says besides. The numbers cross the wire.</summary>
internal enum ReplyRemark
{
    None,

    /// <summary>The user was a member, so nothing was stored.</summary>
    AlreadyIn,

    /// <summary>The user waits in a lobby, and no host is there.</summary>
    HostAway,
}

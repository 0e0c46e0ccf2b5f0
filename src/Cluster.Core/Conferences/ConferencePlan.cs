namespace ActorCluster.Conferences;

/// <summary>The settings of a conference. By default, anyone may join at any time.</summary>
public sealed record ConferencePlan
{
    /// <summary>When it opens; hosts may come before, and open it. Null: at once.</summary>
    public DateTimeOffset? Starts { get; init; }

    /// <summary>How many people are expected, 0 to <see cref="PeopleMax"/>; 0 for unknown.</summary>
    public int Expected { get; init; }

    /// <summary>What people may send.</summary>
    public MediaKinds Media { get; init; } = MediaKinds.All;

    /// <summary>Whether users who join for the first time wait until a host admits them.</summary>
    public bool HasLobby { get; init; }

    /// <summary>Whether only hosts and those whom they bring on stage can send. Everybody else is the audience.</summary>
    public bool IsWebinar { get; init; }

    /// <summary>The maximum number of simultaneous participants, 1 to 1,000.</summary>
    public int PeopleMax { get; init; } = Conference.PeopleMax;

    /// <summary>What is wrong with it, null for nothing.</summary>
    internal string? Fault() =>
        PeopleMax is < 1 or > Conference.PeopleMax
            ? $"A conference is for 1 to {Conference.PeopleMax} people, not for {PeopleMax}."
        : Expected < 0 || Expected > PeopleMax ? $"{Expected} people are expected, but 0 to {PeopleMax} may come."
        : (Media & ~MediaKinds.All) != 0 ? $"Media {(int)Media} is no combination of audio, camera and screen."
        : Starts is { } starts && starts < DateTimeOffset.UnixEpoch
            ? $"It cannot start at {starts:O}; give a time after 1970."
        : null;
}

namespace ActorCluster.Conferences;

/// <summary>The settings of a conference. By default, it opens at once, and has a lobby.</summary>
public sealed record ConferencePlan
{
    /// <summary>
    /// When the conference opens; null (the default) for at once. Hosts may join earlier, and may open it early.
    /// </summary>
    public DateTimeOffset? Starts { get; init; }

    /// <summary>
    /// The expected number of participants, 0 to <see cref="PeopleMax"/>; 0 (the default) for unknown. Placement
    /// reserves media server capacity for them.
    /// </summary>
    public int Expected { get; init; }

    /// <summary>The media that participants may send; all kinds by default.</summary>
    public MediaKinds Media { get; init; } = MediaKinds.All;

    /// <summary>
    /// Whether users who join for the first time wait until a host admits them, unless they are invited; true by
    /// default. Without a lobby, anybody who knows the conference's name can join it.
    /// </summary>
    public bool HasLobby { get; init; } = true;

    /// <summary>
    /// Whether only hosts and those whom they bring on stage can send. All others are the audience.
    /// </summary>
    public bool IsWebinar { get; init; }

    /// <summary>The maximum number of simultaneous participants, 1 to 1,000 (the default).</summary>
    public int PeopleMax { get; init; } = Conference.ParticipantsMax;

    /// <summary>Returns the message for the first invalid setting, or null if the plan is valid.</summary>
    internal string? FindError()
    {
        if (PeopleMax is < 1 or > Conference.ParticipantsMax)
            return $"PeopleMax is {PeopleMax}, but a conference is for 1 to {Conference.ParticipantsMax} people.";
        if (Expected < 0 || Expected > PeopleMax)
            return $"{Expected} people are expected, but the number must be 0 to {PeopleMax}.";
        if ((Media & ~MediaKinds.All) != 0)
            return $"Media {(int)Media} is not a combination of audio, camera and screen.";
        if (Starts is { } starts && starts < DateTimeOffset.UnixEpoch)
            return $"A conference cannot start at {starts:O}; use a time in 1970 or later.";
        return null;
    }
}

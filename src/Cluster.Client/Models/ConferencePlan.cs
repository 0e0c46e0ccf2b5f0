namespace ActorCluster.Client;

/// <summary>The settings of a conference. By default, anyone may join at any time.</summary>
public sealed record ConferencePlan
{
    /// <summary>The time at which the conference opens; null opens it immediately.</summary>
    public DateTimeOffset? Starts { get; init; }

    /// <summary>The expected number of participants; 0 if it is unknown.</summary>
    public int Expected { get; init; }

    /// <summary>The maximum number of simultaneous participants; 0 for as many as the server allows.</summary>
    public int PeopleMax { get; init; }

    /// <summary>Whether users who join for the first time wait until a host admits them; true by default.</summary>
    public bool Lobby { get; init; } = true;

    /// <summary>Whether only hosts, and the participants whom they bring on stage, can send audio and video.</summary>
    public bool Webinar { get; init; }

    /// <summary>
    /// The media that participants may send: <c>audio</c>, <c>camera</c> and <c>screen</c>. Null allows all.
    /// </summary>
    public IReadOnlyList<string>? Media { get; init; }
}

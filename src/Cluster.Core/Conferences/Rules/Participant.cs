using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>A user's status in a conference. The numbers are stored and sent between nodes.</summary>
internal enum ParticipantStatus
{
    /// <summary>The user has not been admitted, and is not waiting.</summary>
    None,

    /// <summary>The user is present in the conference.</summary>
    Here,

    /// <summary>The user waits to be admitted.</summary>
    Waiting,

    /// <summary>The user is not present, but may join without waiting.</summary>
    Welcome,

    /// <summary>A host has removed the user, who cannot rejoin on their own.</summary>
    Removed,
}

/// <summary>A conference's record of one user, who may be present, waiting, admitted but absent, or removed.</summary>
/// <param name="Name">The user's id.</param>
/// <param name="Status">The user's status.</param>
/// <param name="Since">The sequence number of the event that gave the user this status.</param>
/// <param name="IsHost">Whether the user may admit, mute and remove others.</param>
/// <param name="IsMuted">Whether the user's audio is muted.</param>
/// <param name="HasHandUp">Whether the user has raised their hand.</param>
/// <param name="Sends">The media that the user reports sending.</param>
/// <param name="IsAttended">Whether the user joined over a connection, and leaves when they no longer have one.</param>
internal sealed record Participant(
    string Name,
    ParticipantStatus Status = ParticipantStatus.None,
    long Since = 0,
    bool IsHost = false,
    bool IsMuted = false,
    bool HasHandUp = false,
    MediaKinds Sends = MediaKinds.None,
    bool IsAttended = false
)
{
    /// <summary>
    /// The sequence number of the event that admitted the user, which is the first that they may read; 0 if none is
    /// recorded.
    /// </summary>
    public long ReadsFrom { get; init; }

    /// <inheritdoc cref="ChatRooms.JoinCommand.Device" />
    public ulong Device { get; init; }

    /// <summary>Whether the user joined as an administrator. Only administrators can remove such a user.</summary>
    public bool IsAdmin { get; init; }

    /// <summary>
    /// Whether the user came by a guest link. A guest is never a host, and must be admitted each time they join.
    /// </summary>
    public bool IsGuest { get; init; }

    /// <summary>
    /// Whether the user has an open invitation, which shows the conference in their room list. It ends when the user
    /// joins, or declines by leaving.
    /// </summary>
    public bool IsInvited { get; init; }

    /// <summary>Whether the user was muted when they left, and so is muted again when they rejoin.</summary>
    public bool RejoinsMuted { get; init; }

    /// <summary>
    /// Whether the user may read the chat after the end, because they were present or free to join when the conference
    /// ended.
    /// </summary>
    public bool ReadsAfterEnd { get; init; }

    /// <summary>The event with which the user last raised their hand. It orders the queue of hands.</summary>
    public long HandSince { get; init; }

    /// <summary>Whether a host has brought the user on a webinar's stage. It is reset when they leave.</summary>
    public bool IsOnStage { get; init; }

    /// <summary>
    /// The zone from which the user sends and receives media; null until they do, and in a conference without media
    /// relays.
    /// </summary>
    public string? Zone { get; init; }

    /// <summary>The media server to which the user is assigned; null while that is not decided.</summary>
    public MediaPlace? Server { get; init; }

    /// <summary>Whether the user uses media, and has been neither assigned a server nor rejected.</summary>
    public bool NeedsServer => Zone is not null && Server is null or { IncarnationId: 0, Reason: "" };

    /// <summary>Returns the user's demand on a media server.</summary>
    public MediaUse UseIn(ConferencePlan plan) =>
        new(1, CountIfSent(MediaKinds.Audio), CountIfSent(MediaKinds.Camera), CountIfSent(MediaKinds.Screen))
        {
            Audience = Webinar.MaySend(plan, this) ? 0 : 1,
        };

    /// <summary>
    /// Returns the record after an action on this user. A member of a webinar's audience sends nothing and is never
    /// muted.
    /// </summary>
    public Participant After(ConferenceEvent.Did did, ConferencePlan plan)
    {
        var after = did.Act switch
        {
            ConferenceAct.Host or ConferenceAct.Unhost => this with { IsHost = did.Act == ConferenceAct.Host },
            ConferenceAct.Mute or ConferenceAct.Unmute => this with { IsMuted = did.Act == ConferenceAct.Mute },
            ConferenceAct.Hand or ConferenceAct.Unhand => this with { HasHandUp = did.Act == ConferenceAct.Hand },
            ConferenceAct.Stage => this with { IsOnStage = true, HasHandUp = false },
            ConferenceAct.Unstage => this with { IsOnStage = false },
            ConferenceAct.Send => this with { Sends = did.Sends },
            _ => this,
        };
        return Webinar.MaySend(plan, after) ? after : after with { Sends = MediaKinds.None, IsMuted = false };
    }

    /// <summary>
    /// Returns the record with a new status. This resets the fields that last only until the user leaves, such as the
    /// media sent and a raised hand.
    /// </summary>
    public Participant WithStatus(ParticipantStatus status, long since) =>
        new(Name, status, since, IsHost && status != ParticipantStatus.Removed)
        {
            ReadsFrom = ReadsFrom,
            IsGuest = IsGuest,
            RejoinsMuted = status != ParticipantStatus.Here && (IsMuted || RejoinsMuted),
        };

    private int CountIfSent(MediaKinds kind) => Sends.HasFlag(kind) ? 1 : 0;
}

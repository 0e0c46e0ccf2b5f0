using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>How somebody stands to a conference.</summary>
internal enum PersonStanding
{
    /// <summary>A stranger.</summary>
    None,

    /// <summary>In it.</summary>
    Here,

    /// <summary>Waits to be let in.</summary>
    Waiting,

    /// <summary>Not in it, but may come in.</summary>
    Welcome,

    /// <summary>Was removed.</summary>
    Removed,
}

/// <summary>Somebody whom a conference knows.</summary>
/// <param name="Name">Who.</param>
/// <param name="Standing">Whether he is in it.</param>
/// <param name="Since">Sequence of the event since which he stands so.</param>
/// <param name="IsHost">May let others in, mute and remove them.</param>
/// <param name="IsMuted">Is not heard.</param>
/// <param name="HasHandUp">Wants to speak.</param>
/// <param name="Sends">What he says that he sends.</param>
/// <param name="IsAttended">Came over a connection, and is gone when he has none any more.</param>
internal sealed record Person(
    string Name,
    PersonStanding Standing = PersonStanding.None,
    long Since = 0,
    bool IsHost = false,
    bool IsMuted = false,
    bool HasHandUp = false,
    MediaKinds Sends = MediaKinds.None,
    bool IsAttended = false
)
{
    /// <summary>The event that ended the person's wait, and the first that they may read; 0 where none is recorded.</summary>
    public long ReadsFrom { get; init; }

    /// <inheritdoc cref="Rooms.JoinCommand.Device" />
    public ulong Device { get; init; }

    /// <summary>Joined as an administrator, whom only administrators remove.</summary>
    public bool IsAdmin { get; init; }

    /// <summary>Came by a guest link: is never a host, and has to be admitted for each stay.</summary>
    public bool IsGuest { get; init; }

    /// <summary>Has an invitation, which a join or a leave takes out of their list.</summary>
    public bool IsInvited { get; init; }

    /// <summary>Was muted when they left, and is muted again when they come back.</summary>
    public bool ComesMuted { get; init; }

    /// <summary>Was in it, or free to come in, when it ended.</summary>
    public bool ReadsAfterEnd { get; init; }

    /// <summary>A host has brought them on the stage of a webinar, for this stay.</summary>
    public bool IsOnStage { get; init; }

    /// <summary>The zone from which they use audio and video; null until they do, and in a conference without relays.</summary>
    public string? Zone { get; init; }

    /// <summary>The media server to which they are assigned; null while that is not decided.</summary>
    public MediaPlace? Server { get; init; }

    /// <summary>They use audio and video, and have neither a server nor a reason why not.</summary>
    public bool NeedsServer => Zone is not null && Server is null or { Life: 0, Reason: "" };

    /// <summary>What they ask of a media server.</summary>
    public MediaUse UseIn(ConferencePlan plan) =>
        new(1, Count(MediaKinds.Audio), Count(MediaKinds.Camera), Count(MediaKinds.Screen))
        {
            Audience = Webinar.MaySend(plan, this) ? 0 : 1,
        };

    /// <summary>The person after an act that changes a switch of theirs. The audience of a webinar sends nothing and is not muted.</summary>
    public Person After(ConferenceEvent.Did did, ConferencePlan plan)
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

    /// <summary>The person after an event; one who is not in it sends nothing and has no hand up.</summary>
    public Person As(PersonStanding standing, long since) =>
        new(Name, standing, since, IsHost && standing != PersonStanding.Removed)
        {
            ReadsFrom = ReadsFrom,
            IsGuest = IsGuest,
            ComesMuted = standing != PersonStanding.Here && (IsMuted || ComesMuted),
        };

    private int Count(MediaKinds kind) => Sends.HasFlag(kind) ? 1 : 0;
}

namespace ActorCluster.Conferences;

/// <summary>The current state of a conference.</summary>
/// <param name="Seq">The sequence number of the last event included.</param>
/// <param name="Plan">The conference's settings.</param>
/// <param name="IsLocked">Whether new users are kept out.</param>
/// <param name="HasEnded">Whether the conference has ended, and was not scheduled again.</param>
/// <param name="People">The participants, the earliest first.</param>
/// <param name="Waiting">The names of the users who wait to be admitted, the earliest first.</param>
/// <param name="Hosts">The names of the hosts, whether they are present or not.</param>
public sealed record ConferenceView(
    long Seq,
    ConferencePlan Plan,
    bool IsLocked,
    bool HasEnded,
    IReadOnlyList<ConferencePerson> People,
    IReadOnlyList<string> Waiting,
    IReadOnlyList<string> Hosts
)
{
    /// <summary>
    /// Whether a host has asked to keep audio and video on their current node; see <see cref="ConferenceAct.Pin"/>.
    /// </summary>
    public bool IsPinned { get; init; }

    internal static ConferenceView From(ConferenceState state, long seq) =>
        new(
            seq,
            state.Plan,
            state.IsLocked,
            state.HasEnded,
            [
                .. state
                    .Participants.Where(p => p.Status == ParticipantStatus.Here)
                    .Select(p => ConferencePerson.From(p, state)),
            ],
            [.. state.Participants.Where(p => p.Status == ParticipantStatus.Waiting).Select(p => p.Name)],
            [.. state.Participants.Where(p => p.IsHost).Select(p => p.Name)]
        )
        {
            IsPinned = state.IsPinned,
        };
}

/// <summary>A participant in a conference.</summary>
/// <param name="Name">The user's id, not the display name.</param>
/// <param name="IsHost">Whether the participant may admit, mute and remove others.</param>
/// <param name="IsMuted">Whether the participant is muted.</param>
/// <param name="HasHandUp">Whether the participant has raised their hand.</param>
/// <param name="Sends">The media that the participant reports sending.</param>
public sealed record ConferencePerson(string Name, bool IsHost, bool IsMuted, bool HasHandUp, MediaKinds Sends)
{
    /// <summary>Whether the participant is in the audience of a webinar, and cannot send.</summary>
    public bool IsInAudience { get; init; }

    internal static ConferencePerson From(Participant participant, ConferenceState state) =>
        new(participant.Name, participant.IsHost, participant.IsMuted, participant.HasHandUp, participant.Sends)
        {
            IsInAudience = !Webinar.MaySend(state.Plan, participant),
        };
}

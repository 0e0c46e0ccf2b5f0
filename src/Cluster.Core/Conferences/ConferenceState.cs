using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Conferences;

/// <summary>An immutable copy of a conference's state, for snapshots and for replies to queries.</summary>
/// <param name="CreatedBy">The user who created the conference; empty if that user was erased.</param>
/// <param name="Plan">The conference's settings.</param>
/// <param name="IsStarted">Whether a host has opened the conference.</param>
/// <param name="IsLocked">Whether users who were not admitted before are kept out.</param>
/// <param name="HasEnded">Whether the conference has ended. A host may schedule it again.</param>
/// <param name="Participants">The users whom the conference knows, the earliest first.</param>
/// <param name="Media">The conference's media server.</param>
internal sealed record ConferenceState(
    string CreatedBy,
    ConferencePlan Plan,
    bool IsStarted,
    bool IsLocked,
    bool HasEnded,
    IReadOnlyList<Participant> Participants,
    MediaPlace Media
) : IPagedState
{
    /// <summary>
    /// The maximum size of the participants in one page of the state, in bytes. A page must fit into one frame between
    /// nodes. The rest of the frame is left for the plan and for <see cref="MediaPlace.Reason"/>, which names every
    /// node if placement was rejected.
    /// </summary>
    private const int PageBytes = FrameBudget.Bytes - 30_000;

    /// <inheritdoc cref="Conference.IsPinned" />
    public bool IsPinned { get; init; }

    /// <summary>The sequence number of the event that reopened the conference; 0 in its first meeting.</summary>
    public long MeetingFrom { get; init; }

    /// <summary>
    /// The sequence number of the event that last revoked the guest links, or 0. Only links that carry this number are
    /// valid.
    /// </summary>
    public long LinkGeneration { get; init; }

    /// <summary>The cursor of the next page of participants; empty if there is none.</summary>
    public string Next { get; init; } = "";

    /// <summary>
    /// Returns one page of participants, sorted by name: those whose names follow <paramref name="after"/>, as many as
    /// fit into one frame. Also returns the next page's cursor, which is empty after the last page.
    /// </summary>
    public static (List<Participant> People, string Next) PageOf(IEnumerable<Participant> participants, string after)
    {
        var rest = participants
            .Where(participant => string.CompareOrdinal(participant.Name, after) > 0)
            .OrderBy(participant => participant.Name, StringComparer.Ordinal)
            .ToList();
        var bytes = 0;
        var page = rest.TakeWhile((participant, i) => (bytes += SizeOf(participant)) <= PageBytes || i == 0).ToList();
        return (page, page.Count < rest.Count ? page[^1].Name : "");
    }

    /// <summary>Returns this state with the participants of the next page added.</summary>
    public IPagedState With(IPagedState nextPage) =>
        this with
        {
            Participants =
            [
                .. Participants
                    .Concat(((ConferenceState)nextPage).Participants)
                    .OrderBy(participant => participant.Since),
            ],
            Next = nextPage.Next,
        };

    public Participant? Find(string user) => Participants.FirstOrDefault(participant => participant.Name == user);

    /// <summary>Returns the media server that a participant uses; null while that is not decided.</summary>
    public MediaPlace? ServerOf(string user) => Media.For(Find(user));

    private static int SizeOf(Participant participant) =>
        FrameBudget.OfText(
            participant.Name.Length
                + (participant.Zone?.Length ?? 0)
                + (participant.Server is { } server ? server.Node.Length + server.Reason.Length : 0)
        );
}

/// <summary>Reads a conference's state from a <see cref="MembershipStatus"/>.</summary>
internal static class ConferenceMembershipExtensions
{
    extension(MembershipStatus membership)
    {
        /// <summary>The part of the conference's state that the user may see; null if they may see nothing.</summary>
        public ConferenceState? Conference => membership.State as ConferenceState;
    }
}

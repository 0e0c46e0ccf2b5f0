using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>All that a conference knows, for snapshots and for those who ask.</summary>
/// <param name="MadeBy">Who made it; empty if that user was erased.</param>
/// <param name="Plan">What it is to be like.</param>
/// <param name="IsStarted">A host has opened it.</param>
/// <param name="IsLocked">No stranger may come in.</param>
/// <param name="HasEnded">Until a host schedules it again.</param>
/// <param name="People">Whom it knows, the earliest first.</param>
/// <param name="Media">Where its audio and video are.</param>
internal sealed record ConferenceState(
    string MadeBy,
    ConferencePlan Plan,
    bool IsStarted,
    bool IsLocked,
    bool HasEnded,
    IReadOnlyList<Person> People,
    MediaPlace Media
) : IPagedState
{
    /// <summary>The rest of a frame is for the plan and for the reason of the placement, which names every node.</summary>
    private const int PageBytes = FrameBudget.Bytes - 30_000;

    /// <inheritdoc cref="Conference.IsPinned" />
    public bool IsPinned { get; init; }

    /// <summary>The event that opened it again; 0 in its first meeting.</summary>
    public long MeetingFrom { get; init; }

    /// <summary>The event that last revoked the guest links, or 0. Only links that were made with this number are valid.</summary>
    public long LinkGeneration { get; init; }

    public string Next { get; init; } = "";

    /// <summary>The people of a page, by name, and the position of the next page.</summary>
    public static (List<Person> People, string Next) PageOf(IEnumerable<Person> people, string after)
    {
        var rest = people
            .Where(person => string.CompareOrdinal(person.Name, after) > 0)
            .OrderBy(person => person.Name, StringComparer.Ordinal)
            .ToList();
        var bytes = 0;
        var page = rest.TakeWhile((person, i) => (bytes += SizeOf(person)) <= PageBytes || i == 0).ToList();
        return (page, page.Count < rest.Count ? page[^1].Name : "");
    }

    public IPagedState With(IPagedState nextPage) =>
        this with
        {
            People = [.. People.Concat(((ConferenceState)nextPage).People).OrderBy(person => person.Since)],
            Next = nextPage.Next,
        };

    public Person? Find(string user) => People.FirstOrDefault(person => person.Name == user);

    /// <summary>The media server that a participant uses; null while that is not decided.</summary>
    public MediaPlace? ServerOf(string user) => Media.For(Find(user));

    private static int SizeOf(Person person) =>
        FrameBudget.OfText(
            person.Name.Length
                + (person.Zone?.Length ?? 0)
                + (person.Server is { } on ? on.Node.Length + on.Reason.Length : 0)
        );
}

internal static class ConferenceStandings
{
    extension(MembershipStatus standing)
    {
        /// <summary>What the user may know of the conference; null for nothing.</summary>
        public ConferenceState? Conference => standing.State as ConferenceState;
    }
}

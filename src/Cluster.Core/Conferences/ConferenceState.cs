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
    string MadeBy, ConferencePlan Plan, bool IsStarted, bool IsLocked, bool HasEnded, IReadOnlyList<Person> People, MediaPlace Media)
    : IRoomState
{
    /// <inheritdoc cref="Conference.IsPinned" />
    public bool IsPinned { get; init; }

    /// <summary>The event that opened it again; 0 in its first meeting.</summary>
    public long MeetingFrom { get; init; }

    /// <summary>The event that last revoked the guest links, or 0. Only links that were made with this number are valid.</summary>
    public long LinkGeneration { get; init; }
}

internal static class ConferenceStandings
{
    extension(MembershipStatus standing)
    {
        /// <summary>What the user may know of the conference; null for nothing.</summary>
        public ConferenceState? Conference => standing.State as ConferenceState;
    }
}

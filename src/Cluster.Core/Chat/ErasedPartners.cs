using ActorCluster.Rooms;

namespace ActorCluster.Chat;

/// <summary>The ids in a conversation whose users were erased. Not thread-safe.</summary>
/// <remarks>Such an id is no member until its next owner joins or a message comes, and reads only what follows the erasure.</remarks>
/// <param name="members">The conversation's.</param>
internal sealed class ErasedPartners(Dictionary<string, RoomMember> members)
{
    private readonly SortedList<string, long> _firstReadable = new(StringComparer.Ordinal);

    /// <summary>The first event that an id may read; 0 if its user was never erased.</summary>
    public long ReadsFrom(string user) => _firstReadable.GetValueOrDefault(user);

    public bool IsAbsent(string user) => _firstReadable.ContainsKey(user) && !members.ContainsKey(user);

    public MemberChange Apply(ErasedEvent erased, long seq)
    {
        if (erased.UpTo > 0)
        {
            // A repeat must not undo a later erasure.
            return Set(erased.User, _firstReadable[erased.User] = Math.Max(erased.UpTo + 1, ReadsFrom(erased.User)));
        }

        _firstReadable[erased.User] = seq + 1;
        members.Remove(erased.User);
        return MemberChange.Gone(erased.User);
    }

    /// <summary>A message makes the absent ids members as of their erasure, so that it is unread for them.</summary>
    public IReadOnlyList<MemberChange> AfterMessage() =>
        [.. _firstReadable.Keys.Where(IsAbsent).Select(user => Set(user, ReadsFrom(user) - 1))];

    public IReadOnlyList<(string User, long Seq)> Save() =>
        [.. _firstReadable.Select(first => (first.Key, first.Value))];

    public void Restore(RoomCharter charter)
    {
        foreach (var (user, first) in charter.FirstReadable)
            _firstReadable[user] = first;
    }

    private MemberChange Set(string user, long since)
    {
        members[user] = new RoomMember(user, since);
        return new MemberChange(user, since);
    }
}

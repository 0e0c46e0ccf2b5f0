namespace ActorCluster.ChatRooms;

/// <summary>Tracks the user ids in a direct conversation whose users were erased. Not thread-safe.</summary>
/// <remarks>
/// The application may give such an id to a new user. The id is absent, which means not a member, until that user joins
/// or either user posts a message. The new user may read only the events after the erasure.
/// </remarks>
/// <param name="members">The conversation's members, which this class updates.</param>
internal sealed class ErasedPartners(Dictionary<string, RoomMember> members)
{
    private readonly SortedList<string, long> _firstReadable = new(StringComparer.Ordinal);

    /// <summary>Returns the first event that an id may read; 0 if its user was never erased.</summary>
    public long ReadsFrom(string user) => _firstReadable.GetValueOrDefault(user);

    public bool IsAbsent(string user) => _firstReadable.ContainsKey(user) && !members.ContainsKey(user);

    public MemberChange Apply(ErasedEvent erased, long seq)
    {
        if (erased.UpTo > 0)
        {
            // A retried erasure must not undo a later one.
            var firstReadable = Math.Max(erased.UpTo + 1, ReadsFrom(erased.User));
            _firstReadable[erased.User] = firstReadable;
            return SetMember(erased.User, firstReadable);
        }

        _firstReadable[erased.User] = seq + 1;
        members.Remove(erased.User);
        return MemberChange.Gone(erased.User);
    }

    /// <summary>
    /// Makes the absent ids members again as of their erasure, so that a new message counts as unread for them.
    /// </summary>
    public IReadOnlyList<MemberChange> AfterMessage() =>
        [.. _firstReadable.Keys.Where(IsAbsent).Select(user => SetMember(user, ReadsFrom(user) - 1))];

    public IReadOnlyList<(string User, long Seq)> Save() =>
        [.. _firstReadable.Select(first => (first.Key, first.Value))];

    public void Restore(ChatRoomMetadata metadata)
    {
        foreach (var (user, first) in metadata.FirstReadable)
            _firstReadable[user] = first;
    }

    private MemberChange SetMember(string user, long since)
    {
        members[user] = new RoomMember(user, since);
        return new MemberChange(user, since);
    }
}

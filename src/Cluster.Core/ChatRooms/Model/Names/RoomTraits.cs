namespace ActorCluster.ChatRooms;

/// <summary>How the kinds of rooms differ, for code that serves all of them.</summary>
/// <param name="Kind">The public name of the kind.</param>
/// <param name="KeyPrefix">
/// The control character that begins this kind's keys; empty for none. No name may contain it.
/// </param>
/// <param name="IdPrefix">The prefix of this kind's persistence ids.</param>
/// <param name="Noun">The word for such a room in error messages.</param>
internal sealed record RoomTraits(RoomKind Kind, string KeyPrefix, string IdPrefix, string Noun)
{
    private static readonly RoomTraits[] s_all =
    [
        new(RoomKind.Public, "", "room/", "room") { HasPublicName = true },
        new(RoomKind.Private, "\u0003", "private/", "private room"),
        new(RoomKind.Direct, "\u0004", "direct/", "conversation"),
        new(RoomKind.Conference, "\u0002", "conference/", "conference")
        {
            HasPublicName = true,
            HasAttendance = true,
            HasPlainMessages = true,
        },
    ];

    /// <summary>Whether error messages to users may show the room's name.</summary>
    public bool HasPublicName { get; private init; }

    /// <summary>
    /// Whether users stay members only while one of their connections subscribes to the room. A lobby may then also
    /// hide earlier events from them.
    /// </summary>
    public bool HasAttendance { get; private init; }

    /// <summary>
    /// Whether the kind lacks the richer chat features: the room itself has no custom data, and its messages have no
    /// files or mentions, cannot be streamed, and can be deleted but not otherwise changed.
    /// </summary>
    public bool HasPlainMessages { get; private init; }

    public static RoomTraits Of(RoomKind kind) => s_all[(int)kind];

    public static RoomTraits Of(string key)
    {
        if (key.Length == 0 || key[0] >= ' ')
            return s_all[0];
        for (var i = 1; i < s_all.Length; i++)
        {
            if (s_all[i].KeyPrefix[0] == key[0])
                return s_all[i];
        }

        return s_all[0];
    }

    public static RoomTraits OfId(string persistenceId)
    {
        foreach (var traits in s_all)
        {
            if (persistenceId.StartsWith(traits.IdPrefix, StringComparison.Ordinal))
                return traits;
        }

        return s_all[0];
    }

    public string KeyOf(string name) => KeyPrefix + name;
}

using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>How the kinds of rooms differ, for code that serves all of them.</summary>
/// <param name="Kind">The public name of the kind.</param>
/// <param name="Mark">Begins its keys; empty for none. No name has it.</param>
/// <param name="IdPrefix">Begins its persistence ids.</param>
/// <param name="Noun">What messages call such a room.</param>
internal sealed record RoomTraits(RoomKind Kind, string Mark, string IdPrefix, string Noun)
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

    /// <summary>Messages to users may show its name.</summary>
    public bool HasPublicName { get; private init; }

    /// <summary>Its users stay only while a connection follows it, and a lobby may hide its earlier events from them.</summary>
    public bool HasAttendance { get; private init; }

    /// <summary>It has no data of its own, and its messages have no files, mentions or changes but their deletion.</summary>
    public bool HasPlainMessages { get; private init; }

    public static RoomTraits Of(RoomKind kind) => s_all[(int)kind];

    public static RoomTraits Of(string key)
    {
        if (key.Length == 0 || key[0] >= ' ')
            return s_all[0];
        for (var i = 1; i < s_all.Length; i++)
        {
            if (s_all[i].Mark[0] == key[0])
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

    public string KeyOf(string name) => Mark + name;
}

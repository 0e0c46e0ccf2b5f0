using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>The kind of a room.</summary>
public enum RoomKind
{
    /// <summary>Anyone who knows the room's name may join.</summary>
    Public,

    /// <summary>For those who are invited.</summary>
    Private,

    /// <summary>The conversation with one other person.</summary>
    Direct,

    /// <summary>A conference; <see cref="ClusterClient.Conference"/> is the way into it.</summary>
    Conference,
}

/// <summary>
/// Names of rooms, as <see cref="ClusterClient"/> takes and tells them: a public room's is its plain name, the others have a character
/// before theirs that no name can have. To be shown, a room's name goes through <see cref="NameOf"/>.
/// </summary>
public static class RoomAddress
{
    /// <summary>Those of the kinds, in their order; a public room has none.</summary>
    private const string Marks = "\0\u0003\u0004\u0002";

    /// <summary>Returns the address of a private room.</summary>
    /// <param name="id">
    /// An id chosen by the room's creator. Use 16 to 64 random characters, because anyone who guesses it could ask to join.
    /// </param>
    /// <exception cref="ArgumentException">It is null or empty.</exception>
    public static string Private(string id) => Of(RoomKind.Private, id);

    /// <summary>The conversation with a person.</summary>
    /// <param name="user">The other person's name.</param>
    /// <exception cref="ArgumentException">It is null or empty.</exception>
    public static string Direct(string user) => Of(RoomKind.Direct, user);

    /// <summary>The chat of a conference.</summary>
    /// <param name="name">Its name.</param>
    /// <exception cref="ArgumentException">It is null or empty.</exception>
    public static string Conference(string name) => Of(RoomKind.Conference, name);

    /// <summary>Returns the kind of a room.</summary>
    /// <param name="room">As the client tells it.</param>
    public static RoomKind KindOf(string room)
    {
        ArgumentNullException.ThrowIfNull(room);
        return room.Length > 0 && Marks.IndexOf(room[0], 1) is > 0 and var kind ? (RoomKind)kind : RoomKind.Public;
    }

    /// <summary>A room's name without what tells its kind: the id of a private room, the other person of a conversation.</summary>
    /// <param name="room">As the client tells it.</param>
    public static string NameOf(string room) => KindOf(room) == RoomKind.Public ? room : room[1..];

    internal static void Write(Utf8JsonWriter json, string room) =>
        ClientFrames.WriteText(json, FieldOf(KindOf(room)), NameOf(room));

    /// <summary>The room, if the reader stands on a field that names one; it is read then.</summary>
    internal static string? TryRead(ref Utf8JsonReader json)
    {
        for (var kind = RoomKind.Public; kind <= RoomKind.Conference; kind++)
        {
            if (!json.ValueTextEquals(FieldOf(kind)))
                continue;
            json.Read();
            var name = StringPool.Get(ref json);
            return kind == RoomKind.Public || name.Length == 0 ? name : Of(kind, name);
        }
        return null;
    }

    private static ReadOnlySpan<byte> FieldOf(RoomKind kind) =>
        kind switch
        {
            RoomKind.Private => "private"u8,
            RoomKind.Direct => "direct"u8,
            RoomKind.Conference => "conference"u8,
            _ => "room"u8,
        };

    private static string Of(RoomKind kind, string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return Marks[(int)kind] + name;
    }
}
